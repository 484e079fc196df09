// The page is one function of its state. Whoever changes the state calls redraw().

let draw = () => {};
let scheduled = false;

export function setDrawing(drawing) {
  draw = drawing;
}

/** Draws once before the next frame, however many changes come until then. */
export function redraw() {
  if (scheduled) return;
  scheduled = true;
  requestAnimationFrame(() => {
    scheduled = false;
    draw();
  });
}

/** Draws at once, for code that goes on to focus a new element. */
export const drawNow = () => draw();

/** Wraps a function so that it runs again only when an argument is another object or value. */
export function remember(compute) {
  let last;
  let result;
  return (...args) => {
    if (!last || args.some((arg, index) => arg !== last[index])) {
      result = compute(...args);
      last = args;
    }
    return result;
  };
}
