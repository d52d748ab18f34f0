/** For administrators. A building always names one manager, who leaves only by handing it over. */
import { useQuery } from "@tanstack/preact-query";
import type { ComponentChildren, VNode } from "preact";
import { api, type User } from "../api/api.ts";
import { loadAll } from "../api/hooks.ts";
import { pause } from "../api/pause.ts";
import { isAdmin, usePerson } from "../shell/person.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { Select } from "../ui/fields.tsx";
import type { Values } from "../ui/form.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { roles, t } from "./words.ts";

type Grant = User["roles"][number];

const PAUSE_MS = 250;
const TRIES = 40;

export function RevokeRole(props: { userId: string; name: string; grant: Grant }): VNode {
  const { userId, name, grant } = props;
  return (
    <Revoke userId={userId} grants={[grant]} title={t.dismiss} class="btn-sm">
      <p>{t.revokeHelp({ name, role: roles[grant.role] ?? grant.role })}</p>
    </Revoke>
  );
}

/** For somebody who leaves the firm. */
export function RemoveEverywhere({ of: user }: { of: User }): VNode | null {
  const name = user.displayName;
  const grants = user.roles.filter(({ role }) => role === "manager" || role === "staff");
  if (grants.length < 2) return null;
  return (
    <Revoke userId={user.id} grants={grants} title={t.dismissEverywhere}>
      <p>{t.dismissEverywhereHelp({ name })}</p>
      {isAdmin(user) && <p>{t.staysAdmin({ name })}</p>}
    </Revoke>
  );
}

function Revoke({
  userId,
  grants,
  children,
  ...button
}: {
  userId: string;
  grants: Grant[];
  title: string;
  class?: string;
  children: ComponentChildren;
}): VNode | null {
  const { me, buildings } = usePerson();
  const isNamed = buildings.some(
    ({ id, managerId }) =>
      managerId === userId && includes(grants, { role: "manager", buildingId: id }),
  );
  if (!isNamed && userId === me.id) return null;
  // Retired buildings are not listed. If no other needs a successor, they go to the administrator.
  const submit = ({ text }: Values) =>
    revoke(userId, grants, isNamed ? text("successor") : me.id);
  const among =
    grants.length > 1
      ? buildings.map(({ id }) => id)
      : grants.flatMap(({ buildingId }) => buildingId ?? []);
  return (
    <DialogButton {...button} kind="danger" onSubmit={submit}>
      {children}
      {isNamed && <Successor among={among} leavingId={userId} />}
    </DialogButton>
  );
}

const includes = (grants: Grant[], { role, buildingId }: Grant): boolean =>
  grants.some((one) => one.role === role && one.buildingId === buildingId);

/** It reads what is left to do, so after a failure it can simply be repeated. */
async function revoke(id: string, grants: Grant[], managerId: string): Promise<void> {
  const loadLeft = async (): Promise<Grant[]> =>
    (await api.get("/users/{id}", { path: { id } })).roles.filter((one) =>
      includes(grants, one),
    );
  for (const { role, buildingId } of await loadLeft()) {
    const path = { id: buildingId ?? "" };
    const building = role === "manager" && (await api.get("/buildings/{id}", { path }));
    if (building && building.managerId === id)
      await api.patch("/buildings/{id}", { path, body: { managerId } });
    else
      await api.delete("/users/{id}/roles/{role}", {
        path: { id, role },
        query: { buildingId: buildingId ?? undefined },
      });
  }
  // After a handover, the roles follow by an event. This waits for them, so that the view shows the result.
  for (let tries = 0; tries < TRIES && (await loadLeft()).length > 0; tries++)
    await pause(PAUSE_MS);
}

/** Offers the managers of some buildings. */
function Successor({ among, leavingId }: { among: string[]; leavingId: string }): VNode {
  const { me } = usePerson();
  const loadStaff = (id: string) => loadAll("/buildings/{id}/staff", { path: { id } });
  const found = useQuery({
    queryKey: ["staff", among],
    queryFn: () => Promise.all(among.map(loadStaff)),
  });
  return (
    <Loaded from={found}>
      {(staff) => {
        const managers = staff.flat().filter((one) => one.roles.includes("manager"));
        const choices = new Map(managers.map((one) => [one.userId, one.displayName]));
        choices.set(me.id, me.displayName).delete(leavingId);
        return (
          <Select
            name="successor"
            label={t.successor}
            help={t.successorHelp}
            choices={choices.size > 1 ? [["", ""], ...choices] : [...choices]}
          />
        );
      }}
    </Loaded>
  );
}
