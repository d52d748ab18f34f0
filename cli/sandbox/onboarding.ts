/** The sandbox's onboarding form, which the holder of a connected account fills in. */
import type { Accounts } from "./accounts.ts";
import { type PageResponse, page } from "./page.ts";

const FORM = `<p>A real provider asks here who you are, and for your bank account.</p><form method="post">
<button name="do" value="submit">Submit</button><button name="do" value="incomplete">Submit without an ID</button>
<button name="do" value="leave">Later</button></form>`;

/**
 * Shows the onboarding form, or handles the submitted form. A used or expired link redirects to its `refreshUrl`.
 * @param form the submitted form, or undefined if the page is only opened
 */
export function onboard(
  accounts: Accounts,
  token: string,
  form: URLSearchParams | undefined,
): PageResponse {
  const link = accounts.findLink(token);
  const account = link && accounts.find(link.account);
  if (!link || !account)
    return { status: 404, html: page("This link does not exist", "") };
  if (!accounts.isValid(link)) return { to: link.refreshUrl };
  if (!form) return { status: 200, html: page("Set up your account", FORM) };
  link.isUsed = true;
  const button = form.get("do") ?? "submit";
  if (button !== "leave") accounts.finishReview(account, button === "submit");
  return { to: link.returnUrl };
}
