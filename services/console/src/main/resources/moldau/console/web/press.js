/* A click is lost if what it began on is drawn anew before it ends. So news wait while a button is held. */

/** The end of a press is not always told, as when it opens a list of the system. */
const HELD_MAX_MS = 3000;
let held, release;

/** Await it before drawing what nobody has asked for. */
export const unpressed = () => held;

function press(e) {
  if (e.button) return;
  release?.();
  held = new Promise((resolve) => {
    release = resolve;
    setTimeout(resolve, HELD_MAX_MS);
  });
}
addEventListener('pointerdown', press, true);
// The click follows in the same task.
for (const end of ['pointerup', 'pointercancel'])
  addEventListener(end, () => release && setTimeout(release), true);
