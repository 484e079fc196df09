// Calls the gateway with the user's session.

const KEY = "capi-session";
const ANSWER_MILLIS = 30_000;
/** Watches send a bookmark every 30 s. A longer silence is a connection that broke without a sign. */
const SILENCE_MILLIS = 45_000;

/** A refusal of the API. The code 0 means that no answer came. */
export class ApiError extends Error {
  constructor(code, status) {
    super(status?.message ?? (code ? `the gateway returned status ${code}` : "The gateway is not responding."));
    this.code = code;
    /** The service that does not answer, if that is the cause. */
    this.service = code === 503 && status?.details?.kind === "services" ? status.details.name : undefined;
    /** @type {{field?: string, message: string}[]} */
    this.causes = status?.details?.causes ?? [];
  }
}

/** The half of the session that no other origin can read. The other half is a cookie. */
export const sessionKey = {
  get: () => localStorage.getItem(KEY),
  set: (key) => (key ? localStorage.setItem(KEY, key) : localStorage.removeItem(KEY)),
};

let expired = () => {};

/** Sets the function that runs when the API no longer knows the session. */
export function onExpiry(listener) {
  expired = listener;
}

/** Adds the parameters that have a value. */
export function withParameters(path, parameters = {}) {
  const search = new URLSearchParams(Object.entries(parameters).filter(([, value]) => value)).toString();
  return search ? `${path}?${search}` : path;
}

const unanswered = () => Promise.reject(new ApiError(0));

async function send(path, { method = "GET", body, type = "application/json", accept = "application/json", signal }) {
  const key = sessionKey.get();
  const headers = { Accept: accept, ...(key && { "X-Capi-Session": key }), ...(body && { "Content-Type": type }) };
  const response = await fetch(path, { method, headers, signal, body: body && JSON.stringify(body), cache: "no-store" }).catch(unanswered);
  if (response.ok) return response;
  if (response.status === 401 && !path.startsWith("/auth/") && key === sessionKey.get()) expired();
  throw new ApiError(response.status, await response.json().catch(() => undefined));
}

/** Sends one request, and returns its JSON. @throws {ApiError} */
export async function request(path, options = {}) {
  const signal = AbortSignal.any([AbortSignal.timeout(ANSWER_MILLIS), ...(options.signal ? [options.signal] : [])]);
  const response = await send(path, { ...options, signal });
  return response.status === 204 ? undefined : response.json().catch(unanswered);
}

/** Hands each JSON line of a watch to `take`, until the server ends it. @throws {ApiError} */
export async function stream(path, signal, connected, take) {
  const stop = new AbortController();
  let watchdog;
  const expectMore = () => {
    clearTimeout(watchdog);
    watchdog = setTimeout(() => stop.abort(), SILENCE_MILLIS);
  };
  try {
    expectMore();
    const response = await send(path, { signal: AbortSignal.any([signal, stop.signal]) });
    const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
    connected();
    for (let rest = ""; ; expectMore()) {
      const { done, value } = await reader.read().catch(unanswered);
      if (done) return;
      const lines = (rest + value).split("\n");
      rest = lines.pop();
      lines.filter(Boolean).forEach((line) => take(JSON.parse(line)));
    }
  } finally {
    clearTimeout(watchdog);
    stop.abort();
  }
}
