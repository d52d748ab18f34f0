import { render } from "preact";
import { queries } from "./api/hooks.ts";
import { reloadWhenReachable } from "./api/reconnect.ts";
import { loadTexts } from "./language/texts.ts";
import { App } from "./shell/app.tsx";
import { watchPlaces } from "./shell/way-back.ts";
import { watchHistory } from "./ui/back-closes.ts";

const dark = matchMedia("(prefers-color-scheme: dark)");
const setTheme = (isDark: boolean): void =>
  document.documentElement.setAttribute("data-bs-theme", isDark ? "dark" : "light");
dark.addEventListener("change", () => setTheme(dark.matches));
addEventListener("beforeprint", () => setTheme(false));
addEventListener("afterprint", () => setTheme(dark.matches));
setTheme(dark.matches);

addEventListener("sessionchange", () => queries.clear());
watchHistory();
watchPlaces();
loadTexts().then(
  () => render(<App />, document.getElementById("app") as HTMLElement),
  () => reloadWhenReachable(),
);

// Plain http has no service workers, and a private window may refuse them.
navigator.serviceWorker
  ?.register("/app/assets/service-worker.js", { scope: "/app/" })
  .catch(() => {});
