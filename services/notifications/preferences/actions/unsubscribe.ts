import { implement } from "#shared/domain/implement";
import { changePreferences, loadReaderLocale, people } from "../../repository.ts";
import { getCatalogue } from "../../templates/render.ts";
import { parseUnsubscribeToken } from "../unsubscribe.ts";
import { renderDonePage, renderQuestionPage } from "../unsubscribe-page.ts";

/** Shows a page that asks for confirmation. It changes nothing, because mail scanners open every link in an e-mail. */
export const showUnsubscribe = implement(
  "notifications.showUnsubscribe",
  async ({ deps: { secret }, params: { token }, store }) => {
    const { userId, topic } = parseUnsubscribeToken(await secret(), token);
    const { locale } = await loadReaderLocale(store.db, userId);
    return { html: renderQuestionPage(getCatalogue(locale).page, topic, token, locale) };
  },
);

/**
 * Turns off e-mails for the token's topic. No login is needed, because the signed token from the e-mail identifies the
 * user. Nothing is stored for a deleted account.
 */
export const unsubscribe = implement(
  "notifications.unsubscribe",
  async ({ deps: { secret }, params: { token }, store }) => {
    const { userId, topic } = parseUnsubscribeToken(await secret(), token);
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
    return { html: renderDonePage(getCatalogue(locale).page, topic, locale) };
  },
);
