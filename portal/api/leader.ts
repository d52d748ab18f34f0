/**
 * Chooses one tab of the browser for a task: the one that was looked at last. Web Locks would not do, because plain http
 * has none, and a phone freezes a tab in the background together with its lock.
 */

/** The time of a claim, or a request that a visible tab take over. */
type Message = number | "vacant";

/** @param lead is called whenever this tab becomes the leader; its signal ends when another one does */
export function electLeader(
  name: string,
  signal: AbortSignal,
  lead: (term: AbortSignal) => void,
): void {
  const channel = new BroadcastChannel(name);
  let term: AbortController | undefined;
  let latest = 0;

  function claim(): void {
    if (term || document.hidden) return;
    // The fraction decides between claims of the same millisecond.
    latest = Math.max(Date.now(), latest + 1) + Math.random();
    channel.postMessage(latest);
    term = new AbortController();
    lead(term.signal);
  }
  function stop(): void {
    term?.abort();
    term = undefined;
  }
  function offer(): void {
    if (term) channel.postMessage("vacant");
  }
  function resign(): void {
    offer();
    stop();
  }

  channel.onmessage = ({ data }: MessageEvent<Message>) => {
    if (data === "vacant") claim();
    else if (data > latest) {
      latest = data;
      stop();
    } else if (term && data < latest) channel.postMessage(latest);
  };
  addEventListener("visibilitychange", () => (document.hidden ? offer() : claim()), {
    signal,
  });
  addEventListener("focus", claim, { signal });
  addEventListener("pageshow", claim, { signal });
  addEventListener("pagehide", resign, { signal });
  signal.addEventListener("abort", () => {
    resign();
    channel.close();
  });
  claim();
}
