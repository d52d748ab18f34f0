/**
 * Elects one browser tab as the leader for a task: the tab that the user viewed last. Web Locks are not used, because
 * they need HTTPS, and because a phone freezes a background tab while it still holds the lock.
 */

/**
 * A message between tabs. A number is the time at which a tab claimed the leadership. "vacant" asks a visible tab to
 * take over.
 */
type Message = number | "vacant";

/**
 * Lets this tab take part in the election of a leader, until `signal` is aborted.
 * @param onElected called whenever this tab becomes the leader, with a signal that is aborted when the leadership ends
 */
export function electLeader(
  name: string,
  signal: AbortSignal,
  onElected: (term: AbortSignal) => void,
): void {
  const channel = new BroadcastChannel(name);
  let term: AbortController | undefined;
  let latestClaim = 0;

  function claim(): void {
    if (term || document.hidden) return;
    // The random fraction breaks the tie if two tabs claim the leadership in the same millisecond.
    latestClaim = Math.max(Date.now(), latestClaim + 1) + Math.random();
    channel.postMessage(latestClaim);
    term = new AbortController();
    onElected(term.signal);
  }
  function stop(): void {
    term?.abort();
    term = undefined;
  }
  function offerLeadership(): void {
    if (term) channel.postMessage("vacant");
  }
  function resign(): void {
    offerLeadership();
    stop();
  }

  channel.onmessage = ({ data }: MessageEvent<Message>) => {
    if (data === "vacant") claim();
    else if (data > latestClaim) {
      latestClaim = data;
      stop();
    } else if (term && data < latestClaim) channel.postMessage(latestClaim);
  };
  addEventListener(
    "visibilitychange",
    () => (document.hidden ? offerLeadership() : claim()),
    {
      signal,
    },
  );
  addEventListener("focus", claim, { signal });
  addEventListener("pageshow", claim, { signal });
  addEventListener("pagehide", resign, { signal });
  signal.addEventListener("abort", () => {
    resign();
    channel.close();
  });
  claim();
}
