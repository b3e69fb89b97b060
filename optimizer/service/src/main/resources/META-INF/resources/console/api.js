// Speaks to the optimizer that served this page.

const STORED_TOKEN = 'productify.token';
const PATIENCE_MILLIS = 10_000;
const SLOW_MILLIS = 60_000;
const FILE_MILLIS = 300_000;

/** A request without a usable answer. Status 0: the optimizer could not be reached. */
export class ApiError extends Error {
  constructor(status, body) {
    super(ApiError.describe(status, body));
    this.status = status;
    this.violations = body.violations ?? [];
  }

  static describe(status, body) {
    if (status === 0) {
      return 'the optimizer does not respond';
    }
    const names = body.series?.length > 3 ? [...body.series.slice(0, 2), `${body.series.length - 2} more`] : body.series;
    const series = names ? ` (${names.join(', ')})` : '';
    return `${String(body.error ?? `status ${status}`).replaceAll('_', ' ')}${series}`;
  }
}

export const token = {
  get: () => sessionStorage.getItem(STORED_TOKEN) ?? '',
  set: (value) => sessionStorage.setItem(STORED_TOKEN, value),
};

/** An empty group is written "-" in a path. */
export const pathOf = ({ group, app }) => `/${encodeURIComponent(group || '-')}/${encodeURIComponent(app)}`;

export const get = (path, query = {}) => request('GET', withQuery(path, query));

/** For an answer that Prometheus or the decision log may need a minute for. */
export const getSlowly = (path, query = {}) => request('GET', withQuery(path, query), undefined, { millis: SLOW_MILLIS });

/** For an answer that replays weeks, and may wait for those of others. */
export const getPatiently = (path) => request('GET', path, undefined, { millis: FILE_MILLIS });

export const post = (path, query, body) => request('POST', withQuery(path, query), body);

/** Returns a file, which may take minutes to make. */
export const download = (path, query) => request('GET', withQuery(path, query), undefined, { millis: FILE_MILLIS, isFile: true });

function withQuery(path, query) {
  const given = Object.entries(query).filter(([, value]) => value !== undefined && value !== null);
  return given.length === 0 ? path : `${path}?${new URLSearchParams(given)}`;
}

async function request(method, path, body, { millis = PATIENCE_MILLIS, isFile = false } = {}) {
  // No header can hold such a token.
  if (/[^\x20-\xff]/.test(token.get())) {
    throw new ApiError(401, {});
  }
  let answer;
  try {
    answer = await fetch(path, {
      method,
      headers: { Authorization: `Bearer ${token.get()}`, ...(body && { 'Content-Type': 'application/json' }) },
      body: body && JSON.stringify(body),
      signal: AbortSignal.timeout(millis),
    });
  } catch {
    throw new ApiError(0, {});
  }
  if (isFile && answer.ok) {
    return answer.blob();
  }
  const read = await answer.json().catch(() => ({}));
  if (!answer.ok) {
    throw new ApiError(answer.status, read);
  }
  return read;
}
