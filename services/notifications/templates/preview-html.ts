/** Generates the page /docs/mails, which shows every template. Pure. */
import { escapeHtml } from "#shared/text/html";
import { PREVIEW_LOCALES, previewsOf } from "./preview.ts";
import { TEMPLATE_NAMES } from "./templates.ts";

export function previewHtml(locale: string): string {
  const languages = PREVIEW_LOCALES.map((one) => {
    const current = one === locale ? ' aria-current="page"' : "";
    return `<a href="/docs/mails?locale=${one}" hreflang="${one}"${current}>${one}</a>`;
  });
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>What people read</title>
<link rel="icon" href="data:,">
<link rel="stylesheet" href="/docs/assets/pages.css">
</head>
<body>
<nav class="top"><a href="/docs">API</a> <a href="/docs/events">Events</a> <a href="/docs/mails" aria-current="page">Messages</a> <a href="/console">Operations</a></nav>
<main class="events">
<h1>What people read</h1>
<p>Every message with sample data, by channel. Language: ${languages.join(" ")}</p>
${TEMPLATE_NAMES.map((template) => section(template, locale)).join("\n")}
</main>
</body>
</html>
`;
}

function section(template: (typeof TEMPLATE_NAMES)[number], locale: string): string {
  const { topic, texts } = previewsOf(template, locale);
  const shown = texts.map(
    ({ text, channels }) =>
      `<p>${channels.join(", ")}</p>\n<pre lang="${locale}">${escapeHtml(text)}</pre>`,
  );
  return `<section id="${template}">
<h2><code>${template}</code></h2>
<p>Kind: ${topic}.</p>
${shown.join("\n")}
</section>`;
}
