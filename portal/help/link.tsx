/** The link to the help for the current view. */
import { CircleHelp } from "lucide-preact";
import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { withQuery } from "../shell/address.ts";
import { isAdmin, usePerson } from "../shell/person.ts";
import { t } from "../shell/words.ts";

/** The link names the view and not its section, so that the table of sections is downloaded only with the help. */
export function HelpLink({ isIcon }: { isIcon?: boolean }): VNode | null {
  const { me, isStaff } = usePerson();
  const view = useLocation().path.slice("/app".length) || "/";
  // A resident's header on a phone has no icon, because the menu has the link.
  if (isIcon && !isStaff && !isAdmin(me)) return null;
  return (
    <a
      class={`btn btn-secondary ${isIcon ? "p-2" : "btn-sm w-100 mb-3"}`}
      href={withQuery("/app/help", { view })}
    >
      <CircleHelp aria-hidden="true" />
      <span class={isIcon ? "visually-hidden" : ""}>{t.help}</span>
    </a>
  );
}
