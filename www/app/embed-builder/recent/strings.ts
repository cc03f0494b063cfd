import type { Language } from '../../../src/i18n/index.js';

const en = {
  recent: 'Recent',
  empty: 'The texts and posts that you edit are listed here.',
  offer: 'Continue your last post: ',
  untitled: 'Untitled',
  text: 'Text',
  post: (captions: number): string => `Run · ${captions} ${captions === 1 ? 'caption' : 'captions'}`,
  unreadable: 'Unreadable item',
  damaged: 'This item is damaged, and cannot be opened. The others are not affected.',
  gone: 'This item is no longer stored.',
  clear: 'Clear list',
  deleted: 'The item is deleted.',
  cleared: 'The list is cleared.',
  undo: 'Undo',
  notKept:
    'Your work is not being kept, because the browser’s storage is full or blocked. Save it as a file, or delete items under Recent.',
  saveFile: 'Save as a file',
};

export type Strings = typeof en;

const zh: Strings = {
  recent: '最近',
  empty: '编辑过的文本和文章会列在这里。',
  offer: '继续编辑上次的文章：',
  untitled: '无标题',
  text: '文本',
  post: (captions) => `运行 · ${captions} 条说明`,
  unreadable: '无法读取的记录',
  damaged: '这条记录已损坏，无法打开。其他记录不受影响。',
  gone: '这条记录已不存在。',
  clear: '清空列表',
  deleted: '已删除。',
  cleared: '列表已清空。',
  undo: '撤销',
  notKept: '浏览器存储已满或被禁用，你的修改不会保存。请保存为文件，或在“最近”中删除一些记录。',
  saveFile: '保存为文件',
};

export const STRINGS: Record<Language, Strings> = { en, zh };
