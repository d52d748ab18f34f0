/** Whom to write to. */

import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api, type Member } from "../api/api.ts";
import { useAll } from "../api/hooks.ts";
import { useMembers } from "../people/members.ts";
import { Avatar } from "../photos/avatar.tsx";
import { explain } from "../posts/words.ts";
import { useBuilding, usePerson } from "../shell/person.ts";
import { ActionButton } from "../ui/button.tsx";
import { Listed } from "../ui/loaded.tsx";
import { Page, Row, Rows } from "../ui/page.tsx";
import { t } from "./words.ts";

const TYPING_MS = 250;
const AT_ONCE = 20;

const isStaff = ({ roles }: Member): boolean =>
  roles.includes("manager") || roles.includes("staff");

export default function Begin(): VNode {
  const { me } = usePerson();
  const buildingId = useBuilding().id;
  const [typed, setTyped] = useState("");
  const [q, setQ] = useState("");
  useEffect(() => {
    const timer = setTimeout(() => setQ(typed.trim()), TYPING_MS);
    return () => clearTimeout(timer);
  }, [typed]);
  const staff = useAll("/members", { query: { buildingId, staff: true } });
  const members = useMembers(buildingId, q || undefined);
  const [count, setCount] = useState(AT_ONCE);
  const isOther = ({ userId }: Member): boolean => userId !== me.id;
  const management = staff.data?.filter(isOther);
  const neighbours = members.data?.filter(
    (one) => isOther(one) && !isStaff(one) && one.roles.includes("resident"),
  );
  const providers = members.data?.filter(
    (member) => isOther(member) && member.roles.every((role) => role === "provider"),
  );
  const more = neighbours?.[count] && (async () => setCount(count + AT_ONCE));
  return (
    <Page title={t.begin} back="/app/conversations">
      {management?.length !== 0 && (
        <>
          <h2 class="h5">{t.management}</h2>
          <Listed from={{ ...staff, data: management }} empty={t.nobody}>
            {(all) => <People of={all} />}
          </Listed>
        </>
      )}
      <h2 class="h5">{t.neighbours}</h2>
      <input
        class="form-control mb-2"
        type="search"
        maxLength={80}
        aria-label={t.find}
        placeholder={t.find}
        onInput={({ currentTarget }) => setTyped(currentTarget.value)}
      />
      <Listed
        from={{ ...members, data: neighbours?.slice(0, count), more }}
        empty={t.nobody}
      >
        {(all) => <People of={all} />}
      </Listed>
      {providers?.[0] && (
        <>
          <h2 class="h5">{t.providers}</h2>
          <People of={providers} />
        </>
      )}
    </Page>
  );
}

function People({ of }: { of: (Member & { label?: string })[] }): VNode {
  const { route } = useLocation();
  const buildingId = useBuilding().id;
  async function open(userId: string): Promise<void> {
    const { id } = await api.post("/conversations", {
      body: { buildingId, participantIds: [userId] },
    });
    route(`/app/conversations/${id}`, true);
  }
  return (
    <Rows>
      {of.map(({ userId, displayName, label = displayName, roles }) => (
        <Row
          key={userId}
          title={label}
          picture={<Avatar name={displayName} userId={userId} />}
          aside={
            <ActionButton
              label={t.writeTo({ name: label })}
              explain={explain}
              onClick={() => open(userId)}
            >
              {t.write}
            </ActionButton>
          }
        >
          {roles.flatMap((role) => (role === "resident" ? [] : t[role])).join(", ")}
        </Row>
      ))}
    </Rows>
  );
}
