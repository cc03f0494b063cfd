import type { Language } from '../../src/i18n/index.js';

const en = {
  heading: 'Recent runs',
  servers: (count: number): string => (count === 1 ? '1 server' : `${count} servers`),
  actions: (count: number): string => (count === 1 ? '1 action' : `${count.toLocaleString('en')} actions`),
  draft: 'with a draft',
  saveDraft: 'Save the draft',
  unnamed: 'A run',
  shown: 'Shown now',
  offer: (run: string): string => `Last run: ${run}`,
  resume: 'Continue',
  empty: 'There are none yet. A run appears here once you act in it.',
  kept: 'This browser keeps your runs until you delete them.',
  clear: 'Clear list',
  confirmClear: 'Delete all recent runs? Runs that are open stay open.',
  deleteAll: 'Delete all',
  confirmDelete: (run: string): string => `Delete “${run}”?`,
  deleteOne: 'Delete run',
  cancel: 'Cancel',
  close: 'Close',
  unavailable: 'Browser storage is blocked or not responding, so recent runs are not available.',
  damaged: 'This run is damaged and cannot be opened. Your other runs are not affected.',
  gone: 'This run is not in the list any more. Another tab has deleted it.',
  notLoaded: 'A part of this page could not be loaded. Check your connection, and reload the page.',
};

const zh: typeof en = {
  heading: '最近的运行',
  servers: (count) => `${count} 个节点`,
  actions: (count) => `${count.toLocaleString('en')} 次操作`,
  draft: '含草稿',
  saveDraft: '保存草稿',
  unnamed: '一次运行',
  shown: '当前',
  offer: (run) => `上次的运行：${run}`,
  resume: '继续',
  empty: '暂无记录。操作过的运行会列在这里。',
  kept: '运行保存在本浏览器中，不会自动删除。',
  clear: '清空列表',
  confirmClear: '删除全部记录？已打开的运行不受影响。',
  deleteAll: '全部删除',
  confirmDelete: (run) => `删除“${run}”？`,
  deleteOne: '确认删除',
  cancel: '取消',
  close: '关闭',
  unavailable: '浏览器存储被禁用或没有响应，无法读取最近的运行。',
  damaged: '这条记录已损坏，无法打开。其他运行不受影响。',
  gone: '这次运行已不在列表中：另一个标签页删除了它。',
  notLoaded: '页面的一部分未能加载。请检查网络后刷新页面。',
};

export type Strings = typeof en;
export const STRINGS: Record<Language, Strings> = { en, zh };
