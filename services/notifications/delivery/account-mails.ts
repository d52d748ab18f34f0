/**
 * Completes the e-mails about an account just before they are sent. So no notification stores a token, and a list of
 * the account's keys is current.
 */
import type { JobTools } from "#backbone";
import { getErrorCode } from "#backbone/support";
import type { PersonDoc } from "../directory/people.ts";
import { AddressUnknownError } from "../errors.ts";
import type { NotificationDoc } from "../model.ts";
import type { Template, TemplateVariables } from "../templates/templates.ts";

type Tools = JobTools<"notifications">;
/** Returns a template's variables, or undefined if the e-mail is no longer needed. */
type Fetch<V> = (
  person: PersonDoc,
  tools: Tools,
  doc: NotificationDoc,
) => Promise<V | undefined>;
type AccountChanged = TemplateVariables["account_changed"];

/** After these changes, somebody else may have had the account, so the e-mail lists the ways in that remain. */
const RESETS = ["password_reset", "operator_reset", "second_factor_reset"];

const fetchResetLink: Fetch<TemplateVariables["reset_password"]> = async (
  { _id: userId, email, timeZone },
  { call, deps },
) => {
  const {
    token,
    expiresAt,
    email: accountEmail = email,
  } = await call("iam.resetToken", { userId });
  // The e-mail is tried again later, because the token must not reach an address that the account no longer has.
  if (accountEmail !== email)
    throw new AddressUnknownError("The account's new address has not arrived yet.");
  return { token, expiresAt, timeZone, link: deps.links.resetPassword(token) };
};

const FETCHERS: { readonly [T in Template]?: Fetch<TemplateVariables[T]> } = {
  reset_password: fetchResetLink,
  choose_password: fetchResetLink,
  async verify_email({ _id: userId, timeZone }, { call, deps }) {
    const { alreadyVerified, token, expiresAt } = await call("iam.verificationToken", {
      userId,
    });
    if (alreadyVerified) return undefined;
    return { token, expiresAt, timeZone, link: deps.links.verifyEmail(token) };
  },
  async email_change_old({ _id: userId, displayName, timeZone }, { call, deps }, doc) {
    const { change } = await call("iam.emailChange", {
      userId,
      changeId: doc.subject?.id ?? "",
    });
    if (!change) return undefined;
    const { email, tokens, expiresAt } = change;
    const link = tokens.old && deps.links.confirmEmail(tokens.old);
    return { displayName, timeZone, email, link, expiresAt };
  },
  async account_changed({ _id: userId }, tools, doc) {
    const variables = {
      ...(doc.variables as AccountChanged),
      link: tools.deps.links.security,
    };
    if (!RESETS.includes(variables.change)) return variables;
    // The warning does not wait for a service that is down. It says instead that the list is missing.
    const waysIn = await listWaysIn(userId, tools).catch((error: unknown) => {
      tools.logger.warn(
        `An e-mail goes out without the account's keys: ${getErrorCode(error)}`,
      );
      return { remaining: "unknown" as const };
    });
    return { ...variables, ...waysIn };
  },
};

/** Returns undefined for a template whose variables are all stored with the notification. */
export const fetchAccountVariables = (
  doc: NotificationDoc,
  person: PersonDoc,
  tools: Tools,
): Promise<object | undefined> | undefined =>
  FETCHERS[doc.template]?.(person, tools, doc);

async function listWaysIn(
  userId: string,
  { call, deps }: Tools,
): Promise<Partial<AccountChanged>> {
  const callAsUser = deps.callAs(await call("iam.getActor", { userId }));
  const [passkeys, feeds, { apiKeys, webhookEndpoints }] = await Promise.all([
    callAsUser("iam.listPasskeys", { limit: 100 }),
    callAsUser("booking.listFeeds", { limit: 100 }),
    call("integrations.exportPerson", { userId }),
  ]);
  const waysIn = {
    passkeys: passkeys.items.map(({ name }) => name).join(", "),
    keys: apiKeys.map(({ name }) => name).join(", "),
    webhooks: webhookEndpoints.map(({ url }) => URL.parse(url)?.host ?? url).join(", "),
    feeds: feeds.items.length,
  };
  return { ...waysIn, remaining: Object.values(waysIn).some(Boolean) ? "some" : "none" };
}

/** Returns the person with the address that gets the e-mail. The news of a replaced address goes to the former one. */
export function withFormerAddress(
  person: PersonDoc,
  { template, variables }: NotificationDoc,
): PersonDoc {
  const email =
    template === "account_changed" && (variables as AccountChanged).formerEmail;
  return email ? { ...person, email } : person;
}
