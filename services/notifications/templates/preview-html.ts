/** Generates the page /docs/mails, which shows every template with sample values. */
import { escapeHtml } from "#shared/text/html";
import { PREVIEW_LOCALES, renderPreviews } from "./preview.ts";
import { TEMPLATE_NAMES } from "./templates.ts";

export function renderPreviewHtml(locale: string): string {
  const languages = PREVIEW_LOCALES.map((code) => {
    const current = code === locale ? ' aria-current="page"' : "";
    return `<a href="/docs/mails?locale=${code}" hreflang="${code}"${current}>${code}</a>`;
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
${TEMPLATE_NAMES.map((template) => renderSection(template, locale)).join("\n")}
</main>
</body>
</html>
`;
}

function renderSection(
  template: (typeof TEMPLATE_NAMES)[number],
  locale: string,
): string {
  const { topic, texts } = renderPreviews(template, locale);
  const textBlocks = texts.map(
    ({ text, channels }) =>
      `<p>${channels.join(", ")}</p>\n<pre lang="${locale}">${escapeHtml(text)}</pre>`,
  );
  return `<section id="${template}">
<h2><code>${template}</code></h2>
<p>Kind: ${topic}.</p>
${textBlocks.join("\n")}
</section>`;
}
