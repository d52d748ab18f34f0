/** A banner above the current view, which tells an administrator that the server's self-check has found a fault. */
import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { useApi } from "../api/hooks.ts";
import { texts } from "../language/texts.ts";
import { isAdmin, usePerson } from "../shell/person.ts";

const t = texts("menu/admin");
const SERVER_PAGE_PATH = "/app/admin/server";

export function ServerNotice(): VNode | null {
  const { me } = usePerson();
  const { path } = useLocation();
  const query = { locale: me.locale };
  const { data } = useApi("/ops/self-check", { query }, { enabled: isAdmin(me) });
  const count = data?.items.length ?? 0;
  if (count === 0 || path === SERVER_PAGE_PATH) return null;
  return (
    <p class="alert alert-danger d-print-none py-2" role="status">
      {t.serverFaults({ count })}{" "}
      <a class="alert-link" href={SERVER_PAGE_PATH}>
        {t.showFaults}
      </a>
    </p>
  );
}
