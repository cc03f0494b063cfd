import { fromBundler, type WasmSource, wasmModule } from './load.js';

export { arriving, compile, instantiate, instantiateOrRefetch, loadFailure, refetch, type WasmSource } from './load.js';

const engineFile = async () =>
  (await fromBundler('engine')) ?? new URL('../../generated/raft_wasm_bg.wasm', import.meta.url);
const workshopFile = async () =>
  (await fromBundler('workshop')) ?? new URL('../../generated/raft_workshop_bg.wasm', import.meta.url);

/** The engine of a cluster. */
export const engineModule = (source: WasmSource) => wasmModule(source, engineFile);

/** The workshop module. It also contains an engine with the consistency checkers. */
export const workshopModule = (source: WasmSource) => wasmModule(source, workshopFile);

/** Downloads and compiles the engine ahead of the first cluster. */
export async function completeEngine(): Promise<void> {
  await engineModule({});
}
