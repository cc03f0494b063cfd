import type { Strings } from '../index.js';

/** 读者客户端请求的表单。 */
export const client: Strings['form'] = {
  name: '客户端',
  empty: '此项不能为空。',
  tooLong: (limit: number): string => `最多 ${limit} 个字符。`,
  nameHint: '发出请求的客户端的名字；填新名字就多一个客户端',
  operation: '操作',
  operationHint: '“比较并设置”即 CAS',
  operations: {
    put: '写入',
    get: '读取',
    append: '追加',
    cas: '比较并设置',
    delete: '删除',
    sync: '同步',
    retry: '重发',
  },
  mode: '读取方式',
  modes: {
    linearizable: '线性一致',
    lease: '租约',
    follower: '在 Follower 上',
    session: '会话',
    local: '本地（可能过期）',
  },
  modeHint: {
    linearizable: 'Leader 先确认自己的身份，再响应',
    lease: '租约有效期间，Leader 立即响应',
    follower: 'Follower 向 Leader 取得 read index，应用到该位置后响应',
    session: '任意节点应用到该客户端见过的位置后即可响应',
    local: '任意节点立即用本地状态响应，可能读到过期数据',
  },
  expected: '期望值',
  expectedHint: '留空表示该键尚未设置',
  server: '发往',
  anyServer: 'Leader',
  send: '发送',
  answer: { ok: '成功', fail: '未执行', unknown: '结果未知', pending: '等待响应' },
};
