export const params = new URLSearchParams(location.search);

/** The address holds the state of the page, so that a link shows what its sender sees. */
export function remember(changes) {
  for (const [key, value] of Object.entries(changes))
    value ? params.set(key, value) : params.delete(key);
  const query = params.toString();
  try {
    history.replaceState(null, '', query ? `?${query}` : location.pathname);
  } catch {
    /* opened from disk */
  }
}
