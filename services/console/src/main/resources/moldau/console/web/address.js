export const params = new URLSearchParams(location.search);

/** The address holds the state of the page, so that a link shows what its sender sees. */
export function remember(changes) {
  for (const [key, value] of Object.entries(changes))
    value ? params.set(key, value) : params.delete(key);
  const query = params.toString();
  // A browser treats each new address as a navigation, even if it is the same one.
  if (query === new URLSearchParams(location.search).toString()) return;
  try {
    history.replaceState(null, '', query ? `?${query}` : location.pathname);
  } catch {
    /* opened from disk */
  }
}
