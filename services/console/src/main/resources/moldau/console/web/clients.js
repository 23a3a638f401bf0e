/* Who writes and reads, in all topics. */
import { $ } from './dom.js';
import { frame } from './shell.js';
import { clientTable } from './client-table.js';

frame('clients');
$('main').append(clientTable(''));
