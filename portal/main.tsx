import { render } from "preact";
import { queryClient } from "./api/hooks.ts";
import { reloadWhenReachable } from "./api/reconnect.ts";
import { checkRelease } from "./api/release.ts";
import { retryLogout } from "./api/session.ts";
import { loadTexts } from "./language/texts.ts";
import { App } from "./shell/app.tsx";
import { trackNavigation } from "./shell/back-navigation.ts";
import { watchHistory } from "./ui/close-on-back.ts";
import { dropExpiredFiles } from "./ui/draft-files.ts";
import { keepFocus } from "./ui/keep-focus.ts";

const darkModeQuery = matchMedia("(prefers-color-scheme: dark)");
const setTheme = (isDark: boolean): void =>
  document.documentElement.setAttribute("data-bs-theme", isDark ? "dark" : "light");
darkModeQuery.addEventListener("change", () => setTheme(darkModeQuery.matches));
addEventListener("beforeprint", () => setTheme(false));
addEventListener("afterprint", () => setTheme(darkModeQuery.matches));
setTheme(darkModeQuery.matches);

addEventListener("sessionchange", () => queryClient.clear());
addEventListener("online", retryLogout);
document.addEventListener("visibilitychange", () => {
  if (!document.hidden) void checkRelease();
});
void retryLogout();
dropExpiredFiles();
watchHistory();
keepFocus();
trackNavigation();
loadTexts().then(
  () => render(<App />, document.getElementById("app") as HTMLElement),
  () => reloadWhenReachable(),
);

// Failures are ignored, because service workers are unavailable without HTTPS, and a private window may reject them.
navigator.serviceWorker
  ?.register("/app/assets/service-worker.js", { scope: "/app/" })
  .catch(() => {});
