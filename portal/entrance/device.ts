/** The order matters, because Edge also calls itself Chrome, Chrome calls itself Safari, and Android calls itself Linux. */
const BROWSERS = ["Edg", "Firefox", "Chrome", "Safari"];
const SYSTEMS = ["iPhone", "iPad", "Android", "Windows", "Mac", "Linux"];

/** Returns a name for this browser in the list of sessions, such as "Safari, iPhone". */
export const describeDevice = (): string | undefined =>
  [BROWSERS, SYSTEMS]
    .flatMap((names) => names.find((name) => navigator.userAgent.includes(name)) ?? [])
    .join(", ")
    .replace("Edg", "Edge") || undefined;
