/** The form that the holder of a connected account fills in. */
import type { Accounts } from "./accounts.ts";
import { page, type Shown } from "./page.ts";

const FORM = `<p>A real provider asks here who you are, and for your bank account.</p><form method="post">
<button name="do" value="submit">Submit</button><button name="do" value="incomplete">Submit without an ID</button>
<button name="do" value="leave">Later</button></form>`;

/** @param form undefined: the page is only opened */
export function onboard(
  accounts: Accounts,
  token: string,
  form: URLSearchParams | undefined,
): Shown {
  const link = accounts.byToken(token);
  const account = link && accounts.find(link.account);
  if (!link || !account)
    return { status: 404, html: page("This link does not exist", "") };
  if (!accounts.isValid(link)) return { to: link.refreshUrl };
  if (!form) return { status: 200, html: page("Set up your account", FORM) };
  link.isUsed = true;
  const wanted = form.get("do") ?? "submit";
  if (wanted !== "leave") accounts.review(account, wanted === "submit");
  return { to: link.returnUrl };
}
