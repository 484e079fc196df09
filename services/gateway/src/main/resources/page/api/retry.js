// Keeps a piece of work going through outages.
import { clearOutage, reportOutage } from "./outages.js";

const LONGEST_PAUSE_MILLIS = 4000;

const pause = (millis) => new Promise((resolve) => setTimeout(resolve, millis));

/**
 * Runs `attempt` again and again, until it returns true or the signal aborts. A failure is an
 * outage until an attempt calls `connected` or succeeds.
 * @param {string} subject the things that the work reads, such as "Machines"
 * @param {AbortSignal} signal
 * @param {(connected: () => void) => Promise<boolean | void>} attempt
 */
export async function keepTrying(subject, signal, attempt) {
  const source = {};
  let failures = 0;
  const connected = () => {
    failures = 0;
    clearOutage(source);
  };
  signal.addEventListener("abort", connected);
  while (!signal.aborted) {
    const began = Date.now();
    try {
      const done = await attempt(connected);
      connected();
      if (done) break;
      // A server that ends every stream at once must not be asked in a tight loop.
      await pause(began + 500 - Date.now());
    } catch (error) {
      // One failure may be a proxy that cut an idle stream. The next attempt tells.
      if (++failures > 1 && !signal.aborted) reportOutage(source, subject, error);
      await pause(Math.min(LONGEST_PAUSE_MILLIS, 100 * 2 ** failures) * (0.5 + Math.random() / 2));
    }
  }
  signal.removeEventListener("abort", connected);
}
