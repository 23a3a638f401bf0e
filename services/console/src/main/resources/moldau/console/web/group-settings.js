/* The settings of one group. */
import { $, put } from './dom.js';
import { frame } from './shell.js';
import { params } from './address.js';
import { ofGroup, settingList } from './setting-list.js';

const group = params.get('group') ?? '';

frame('groups');
put($('group'), group);
$('group').href = `groups?group=${encodeURIComponent(group)}`;
settingList($('settings'), ofGroup(group));
