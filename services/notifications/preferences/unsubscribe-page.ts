/**
 * Renders the two pages behind an unsubscribe link: one asks for confirmation, and one reports success. They use no
 * scripts.
 */
import { escapeHtml } from "#shared/text/html";
import type { Catalogue } from "../templates/templates.ts";
import type { OptionalTopic } from "../topics.ts";

const renderPage = (locale: string, content: string): string =>
  `<!doctype html>
<html lang="${escapeHtml(locale)}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta name="robots" content="noindex">
<title>E-mail</title>
<link rel="stylesheet" href="/docs/assets/pages.css">
</head>
<body><main>${content}</main></body>
</html>
`;

export const renderQuestionPage = (
  texts: Catalogue["page"],
  topic: OptionalTopic,
  token: string,
  locale: string,
): string =>
  renderPage(
    locale,
    `<p>${escapeHtml(texts.question(texts.topics[topic]))}</p>
<form method="post" action="?token=${escapeHtml(encodeURIComponent(token))}">
<input type="hidden" name="List-Unsubscribe" value="One-Click">
<button>${escapeHtml(texts.button)}</button>
</form>`,
  );

export const renderDonePage = (
  texts: Catalogue["page"],
  topic: OptionalTopic,
  locale: string,
): string =>
  renderPage(locale, `<p>${escapeHtml(texts.confirmation(texts.topics[topic]))}</p>`);
