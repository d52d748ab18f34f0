/** Builds the site's menu and sidebars from the manual's own tables of contents, so that pages are listed only once. */
import { StartError } from "../../cli/terminal/say.ts";

interface Reader {
  name: string;
  /** The page and the heading under which this reader's pages are listed. */
  contents: [page: string, heading: string];
  /** Pages that come before the listed ones. */
  first?: string[];
  /** The beginnings of the paths that show this reader's sidebar. */
  paths: string[];
}

const READERS: readonly Reader[] = [
  {
    name: "Managers",
    contents: ["index.md", "For building managers"],
    paths: ["docs/managers/"],
  },
  {
    name: "Developers",
    contents: ["index.md", "For developers of apps and other services"],
    paths: ["docs/developers/"],
  },
  {
    name: "Library",
    contents: ["mixins/README.md", "The manual"],
    first: ["mixins/README.md", "mixins/docs/tutorial.md"],
    paths: ["mixins/", "examples/"],
  },
  {
    name: "Operators",
    contents: ["index.md", "For operators"],
    paths: ["docs/operators/", "CHANGELOG"],
  },
  {
    name: "Contributors",
    contents: ["index.md", "For contributors"],
    paths: ["docs/contributors/", "CONTRIBUTING", "SECURITY"],
  },
];

/** An entry of a menu or a sidebar, as VitePress takes it. */
interface Item {
  text: string;
  link?: string;
  activeMatch?: string;
  items?: Item[];
  collapsed?: boolean;
}

export interface Navigation {
  nav: Item[];
  sidebar: Record<string, Item[]>;
}

/** The result of `collectSources`, in which links begin at the site's root. */
type Sources = ReadonlyMap<string, string | Buffer>;

function linkToPage(sources: Sources, page: string): Item {
  const title = /^# (.+)$/m.exec(String(sources.get(page)))?.[1] ?? page;
  return { text: title.replaceAll("`", ""), link: `/${page}` };
}

/** Names a link to a whole page by the page's title, and a link to a section by the link's text. */
const parseLinks = (sources: Sources, line: string): Item[] =>
  [...line.matchAll(/\[([^[\]]+)\]\(\/([^()#]+)(#[^()]+)?\)/g)].map(
    ([, text = "", page = "", anchor]) =>
      anchor
        ? {
            text: text.charAt(0).toUpperCase() + text.slice(1),
            link: `/${page}${anchor}`,
          }
        : linkToPage(sources, page),
  );

function readSection(sources: Sources, [page, heading]: Reader["contents"]): string[] {
  const section = String(sources.get(page))
    .split("\n## ")
    .find((text) => text.startsWith(`${heading}\n`));
  if (!section)
    throw new StartError(
      `The table of contents "${heading}" is missing`,
      "if you have renamed this heading, rename it in scripts/site/navigation.ts too",
    );
  return section.split("\n");
}

/** A table row that begins with a subject, such as `| Money | … |`, becomes a group. All other links form the first group. */
function buildGroups(sources: Sources, reader: Reader): Item[] {
  const first = (reader.first ?? []).map((page) => linkToPage(sources, page));
  const groups = [{ text: reader.name, items: first }];
  for (const line of readSection(sources, reader.contents)) {
    const items = parseLinks(sources, line);
    const subject = /^\| ([^[|]+) \|/.exec(line)?.[1];
    if (subject && items.length > 0) groups.push({ text: subject, items });
    else first.push(...items);
  }
  return groups;
}

/** Adds the pages that the table of contents leaves out, such as the decisions, in a collapsed group for each folder. */
function buildSidebar(sources: Sources, reader: Reader): Item[] {
  const groups = buildGroups(sources, reader);
  const listed = new Set(
    groups.flatMap(({ items = [] }) => items.map(({ link }) => link)),
  );
  const unlisted = [...sources.keys()]
    .filter((page) => page.endsWith(".md") && !listed.has(`/${page}`))
    .filter((page) => reader.paths.some((path) => page.startsWith(path)))
    .sort();
  const byTitle = Map.groupBy(unlisted, (page) => {
    const folderIndex = page.replace(/[^/]+$/, "README.md");
    const isListed = listed.has(`/${folderIndex}`);
    return isListed ? linkToPage(sources, folderIndex).text : "More";
  });
  const collapsed = [...byTitle].map(([text, pages]) => ({
    text,
    collapsed: true,
    items: pages.map((page) => linkToPage(sources, page)),
  }));
  return [...groups, ...collapsed];
}

/** @throws StartError if a table of contents is missing */
export function buildNavigation(sources: Sources): Navigation {
  const navigation: Navigation = { nav: [], sidebar: {} };
  for (const reader of READERS) {
    const sidebar = buildSidebar(sources, reader);
    for (const path of reader.paths) navigation.sidebar[`/${path}`] = sidebar;
    navigation.nav.push({
      text: reader.name,
      link: sidebar[0]?.items?.[0]?.link ?? "/",
      activeMatch: `^/(${reader.paths.join("|")})`,
    });
  }
  navigation.nav.push({ text: "Glossary", link: "/docs/contributors/glossary.md" });
  return navigation;
}
