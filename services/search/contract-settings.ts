/** Declares the settings (environment variables) that only the service `search` reads. */
import type { DomainSettings, SettingValues } from "#shared/settings/env";
import { someOf } from "#shared/settings/setting-readers";

/**
 * The languages whose word forms MongoDB's text index recognises. Words of other languages are still found by their
 * prefixes and by similar spelling.
 */
const TEXT_LANGUAGES = "da nl en fi fr de hu it nb pt ro ru es sv tr none".split(" ");

const table = {
  SEARCH_LANGUAGES: {
    read: someOf(["en", "de"], TEXT_LANGUAGES),
    help: [
      'Languages whose word forms are recognised in searches ("leaks" finds "leaking"), separated by commas: da, nl, en, fi, fr, de,',
      "hu, it, nb, pt, ro, ru, es, sv, tr, none. After a change, run POST /api/v1/ops/search/rebuild.",
    ],
  },
};

export const settings: DomainSettings = { table };

declare module "#shared/settings/env" {
  interface Env extends SettingValues<typeof table> {}
}
