/** `scripts/site/manual.ts` writes the pages and their navigation to `.data/site/dist`, and then runs VitePress with this file. */
import { readFileSync } from "node:fs";
import { slug } from "github-slugger";
import { defineConfig } from "vitepress";

const navigation = JSON.parse(
  readFileSync(new URL("../dist/navigation.json", import.meta.url), "utf8"),
);

/** Draws diagrams, shows indented code like fenced code, and keeps Vue from evaluating double braces in inline code. */
function adaptRenderer({ renderer: { rules } }) {
  const { fence, code_inline: inlineCode } = rules;
  rules.fence = (tokens, index, ...rest) =>
    tokens[index].info.trim() === "mermaid"
      ? `<Diagram source="${encodeURIComponent(tokens[index].content)}" />`
      : fence(tokens, index, ...rest);
  rules.code_block = fence;
  rules.code_inline = (...args) => inlineCode(...args).replace("<code", "<code v-pre");
}

/** A result must have every word. Short words must match exactly, because "a" would otherwise match most of the manual. */
const searchOptions = {
  combineWith: "AND",
  prefix: (word) => word.length > 2,
  fuzzy: (word) => (word.length > 5 ? 0.2 : false),
};

export default defineConfig({
  title: "Residents",
  description: "The manual of Residents, a platform for residential communities.",
  lang: "en-GB",
  additionalConfig: { "/docs/managers/de/": { lang: "de" } },
  head: [["link", { rel: "icon", href: "data:," }]],
  srcDir: "dist/pages",
  outDir: "dist/html",
  cacheDir: "dist/cache",
  // `scripts/site/dead-links.ts` checks the built site instead, including links to headings.
  ignoreDeadLinks: true,
  markdown: {
    // The pages are written for GitHub, so headings get its anchors, and braces such as `{id}` stay text.
    anchor: { slugify: (heading) => slug(heading) },
    attrs: false,
    emoji: false,
    languageAlias: { caddyfile: "txt", promql: "txt" },
    config: adaptRenderer,
  },
  themeConfig: {
    ...navigation,
    outline: [2, 3],
    search: {
      provider: "local",
      options: { detailedView: true, miniSearch: { searchOptions } },
    },
  },
  // The search index and the code for diagrams are large, but they are loaded only on demand.
  vite: { build: { chunkSizeWarningLimit: 4_000 } },
});
