import { implement } from "#shared/domain/implement";
import { changePreferences, people, readingOf } from "../../repository.ts";
import { catalogueOf } from "../../templates/render.ts";
import { readToken } from "../unsubscribe.ts";
import { askPage, donePage } from "../unsubscribe-page.ts";

/** Mail scanners follow every link, so opening it changes nothing. */
export const showUnsubscribe = implement(
  "notifications.showUnsubscribe",
  async ({ deps: { secret }, params: { token }, store }) => {
    const { userId, topic } = readToken(await secret(), token);
    const { locale } = await readingOf(store.db, userId);
    return { html: askPage(catalogueOf(locale).page, topic, token, locale) };
  },
);

/** The e-mail is sufficient authorisation. For deleted accounts nothing is stored. */
export const unsubscribe = implement(
  "notifications.unsubscribe",
  async ({ deps: { secret }, params: { token }, store }) => {
    const { userId, topic } = readToken(await secret(), token);
    const locale = await store.inTransaction(async (tx) => {
      const person = await people(tx).findOne({ _id: userId });
      if (person && !person.deleted)
        await changePreferences(tx, userId, ({ types, quietHours, digestAt }) => ({
          types: { ...types, [topic]: { ...types[topic], email: false } },
          quietHours,
          digestAt,
        }));
      return person?.locale ?? "en";
    });
    return { html: donePage(catalogueOf(locale).page, topic, locale) };
  },
);
