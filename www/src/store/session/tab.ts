/** The sessionStorage key of this tab's id. The id survives a reload, and a duplicated tab inherits it. */
const TAB_ID_KEY = 'raft-playground-tab';

/** This tab's id. `null` if it has none yet, or if storage is forbidden. */
export function readTab(): string | null {
  try {
    return sessionStorage.getItem(TAB_ID_KEY);
  } catch {
    return null;
  }
}

/** Throws where storage is forbidden. */
export function writeTab(id: string): void {
  sessionStorage.setItem(TAB_ID_KEY, id);
}
