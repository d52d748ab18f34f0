/** Builds the site's menu and sidebars from the manual's own tables of contents, so that pages are listed only once. */
import { StartError } from "../../cli/terminal/say.ts";

interface Audience {
  name: string;
  /** Where the table of contents for this audience is: a page, and a heading on that page. */
  contents: [page: string, heading: string];
  /** Pages that the sidebar shows before those from the table of contents. */
  first?: string[];
  /** A page shows this audience's sidebar if its path begins with one of these prefixes. */
  paths: string[];
}

const AUDIENCES: readonly Audience[] = [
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

/** An entry of a menu or a sidebar, in the format of VitePress. */
interface MenuItem {
  text: string;
  link?: string;
  activeMatch?: string;
  items?: MenuItem[];
  collapsed?: boolean;
}

export interface Navigation {
  nav: MenuItem[];
  sidebar: Record<string, MenuItem[]>;
}

/**
 * The content of each of the site's files, by its path. The links in the pages are absolute, such as
 * `/docs/operators/backup.md`.
 */
type Sources = ReadonlyMap<string, string | Buffer>;

function linkToPage(sources: Sources, page: string): MenuItem {
  const title = /^# (.+)$/m.exec(String(sources.get(page)))?.[1] ?? page;
  return { text: title.replaceAll("`", ""), link: `/${page}` };
}

/**
 * Returns a menu entry for each link in a line of Markdown. A link to a whole page is labelled with that page's title,
 * and a link to a section with the link's own text.
 */
const parseLinks = (sources: Sources, line: string): MenuItem[] =>
  [...line.matchAll(/\[([^[\]]+)\]\(\/([^()#]+)(#[^()]+)?\)/g)].map(
    ([, text = "", page = "", anchor]) =>
      anchor
        ? {
            text: text.charAt(0).toUpperCase() + text.slice(1),
            link: `/${page}${anchor}`,
          }
        : linkToPage(sources, page),
  );

function readSection(sources: Sources, [page, heading]: Audience["contents"]): string[] {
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

/**
 * Builds the sidebar's groups from a table of contents. A table row that begins with a subject, such as `| Money | …
 * |`, becomes a group. All other links form the first group.
 */
function buildGroups(sources: Sources, audience: Audience): MenuItem[] {
  const mainItems = (audience.first ?? []).map((page) => linkToPage(sources, page));
  const groups = [{ text: audience.name, items: mainItems }];
  for (const line of readSection(sources, audience.contents)) {
    const items = parseLinks(sources, line);
    const subject = /^\| ([^[|]+) \|/.exec(line)?.[1];
    if (subject && items.length > 0) groups.push({ text: subject, items });
    else mainItems.push(...items);
  }
  return groups;
}

/**
 * Builds an audience's sidebar. Pages that the table of contents doesn't list, such as the architecture decision
 * records, are added in collapsed groups. A folder gets its own group if its README is listed, and all other pages go
 * under "More".
 */
function buildSidebar(sources: Sources, audience: Audience): MenuItem[] {
  const groups = buildGroups(sources, audience);
  const listedLinks = new Set(
    groups.flatMap(({ items = [] }) => items.map(({ link }) => link)),
  );
  const unlistedPages = [...sources.keys()]
    .filter((page) => page.endsWith(".md") && !listedLinks.has(`/${page}`))
    .filter((page) => audience.paths.some((path) => page.startsWith(path)))
    .sort();
  const byTitle = Map.groupBy(unlistedPages, (page) => {
    const folderIndex = page.replace(/[^/]+$/, "README.md");
    const isListed = listedLinks.has(`/${folderIndex}`);
    return isListed ? linkToPage(sources, folderIndex).text : "More";
  });
  const collapsed = [...byTitle].map(([text, pages]) => ({
    text,
    collapsed: true,
    items: pages.map((page) => linkToPage(sources, page)),
  }));
  return [...groups, ...collapsed];
}

/**
 * Returns the site's top menu, and the sidebar for each path prefix.
 * @throws StartError if a table of contents is missing
 */
export function buildNavigation(sources: Sources): Navigation {
  const navigation: Navigation = { nav: [], sidebar: {} };
  for (const audience of AUDIENCES) {
    const sidebar = buildSidebar(sources, audience);
    for (const path of audience.paths) navigation.sidebar[`/${path}`] = sidebar;
    navigation.nav.push({
      text: audience.name,
      link: sidebar[0]?.items?.[0]?.link ?? "/",
      activeMatch: `^/(${audience.paths.join("|")})`,
    });
  }
  navigation.nav.push({ text: "Glossary", link: "/docs/contributors/glossary.md" });
  return navigation;
}
