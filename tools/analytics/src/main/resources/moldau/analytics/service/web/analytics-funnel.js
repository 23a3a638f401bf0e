/* How many visitors took each step of a funnel. The steps can be changed for any period, also in the past. */
import { $, h, put } from './dom.js';
import { choose } from './analytics-state.js';
import { hasData, percent, whole } from './analytics-words.js';

const STEPS_MAX = 8;
let steps = [];

$('edit-funnel').onclick = () => {
  $('funnel-form').hidden = !$('funnel-form').hidden;
  $('funnel-steps').value = steps.map(({ step }) => step).join(', ');
  $('funnel-steps').focus();
};
$('funnel-steps').oninput = () => $('funnel-steps').setCustomValidity('');
$('funnel-form').onsubmit = (event) => {
  event.preventDefault();
  const typed = $('funnel-steps').value.split(',').map((step) => step.trim()).filter(Boolean);
  if (typed.length === 1 || typed.length > STEPS_MAX) {
    $('funnel-steps').setCustomValidity(`A funnel has 2 to ${STEPS_MAX} steps.`);
    $('funnel-steps').reportValidity();
    return;
  }
  $('funnel-form').hidden = true;
  choose({ funnel: typed.join(',') || null });
};

export function showFunnel(report) {
  const { funnel, total } = report;
  steps = funnel;
  const entered = funnel[0]?.visitors;
  const item = ({ step, visitors }, i) => {
    const before = i ? funnel[i - 1].visitors : visitors;
    return h('li', {},
      h('span.cut', { title: step }, step),
      h('b', {}, whole(hasData(report) ? visitors : NaN)),
      h('div.column', { '--part': visitors / entered || 0, '--before': before / entered || 0 }),
      h('span.faint', {}, i ? before > 0 && `${percent(visitors / before)} of the step before`
        : visitors > 0 && visitors <= total.visitors && `${percent(visitors / total.visitors)} of visitors`));
  };
  put($('funnel'), funnel.length ? funnel.map(item)
    : h('li.empty', {}, 'Choose “Edit steps” to see where visitors leave on their way to a goal.'));
  put($('conversion'), entered > 0 && `${percent(funnel.at(-1).visitors / entered)} reach the last step`);
}
