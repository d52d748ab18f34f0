/**
 * Lets an administrator revoke a user's roles. Every building has one main manager (`managerId`), whose role can be
 * revoked only by naming a successor.
 */
import { useQuery } from "@tanstack/preact-query";
import type { ComponentChildren, VNode } from "preact";
import { api, type User } from "../api/api.ts";
import { loadAllPages } from "../api/hooks.ts";
import { pause } from "../api/pause.ts";
import { isAdmin, usePerson } from "../shell/person.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { Select } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { LeavingPreview } from "./leaving-preview.tsx";
import { roles, t } from "./words.ts";

type Grant = User["roles"][number];

const POLL_INTERVAL_MS = 250;
const MAX_POLLS = 40;

export function RevokeRole(props: { userId: string; name: string; grant: Grant }): VNode {
  const { userId, name, grant } = props;
  return (
    <RevokeDialog userId={userId} grants={[grant]} title={t.dismiss} class="btn-sm">
      <p>{t.revokeHelp({ name, role: roles[grant.role] ?? grant.role })}</p>
    </RevokeDialog>
  );
}

/** A button that revokes all of a user's manager and staff roles at once, for somebody who leaves the company. */
export function RemoveEverywhere({ user }: { user: User }): VNode | null {
  const name = user.displayName;
  const grants = user.roles.filter(({ role }) => role === "manager" || role === "staff");
  if (grants.length < 2) return null;
  return (
    <RevokeDialog userId={user.id} grants={grants} title={t.dismissEverywhere}>
      <p>{t.dismissEverywhereHelp({ name })}</p>
      {isAdmin(user) && <p>{t.staysAdmin({ name })}</p>}
    </RevokeDialog>
  );
}

function RevokeDialog({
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
  const needsSuccessor = buildings.some(
    ({ id, managerId }) =>
      managerId === userId && includesGrant(grants, { role: "manager", buildingId: id }),
  );
  if (!needsSuccessor && userId === me.id) return null;
  // The user may also be the main manager of removed buildings, which `buildings` doesn't list. If no successor is
  // asked for, the current administrator takes these over.
  const [grant, isEverywhere] = [grants[0], grants.length > 1];
  async function submit({ text }: FormValues): Promise<void> {
    await revokeGrants(userId, grants, needsSuccessor ? text("successor") : me.id);
    // A term remains in a building in which the user lives.
    for (const term of isEverywhere ? await loadAllPages("/deputies", {}) : [])
      if (term.userId === userId)
        await api.delete("/deputies/{id}", { path: { id: term.id } });
  }
  const buildingIds = isEverywhere
    ? buildings.map(({ id }) => id)
    : grants.flatMap(({ buildingId }) => buildingId ?? []);
  return (
    <DialogButton worksWhenRetired {...button} kind="danger" onSubmit={submit}>
      {children}
      <LeavingPreview
        way="dismissal"
        id={userId}
        {...(!isEverywhere &&
          grant &&
          grant.role !== "resident" && {
            role: grant.role,
            buildingId: grant.buildingId ?? undefined,
          })}
      />
      {needsSuccessor && <SuccessorField buildingIds={buildingIds} leavingId={userId} />}
    </DialogButton>
  );
}

const includesGrant = (grants: Grant[], { role, buildingId }: Grant): boolean =>
  grants.some((grant) => grant.role === role && grant.buildingId === buildingId);

/**
 * Revokes the roles, and hands over to `managerId` the buildings whose main manager the user is. It first loads which
 * roles remain, so it can safely be repeated after a failure.
 */
async function revokeGrants(
  id: string,
  grants: Grant[],
  managerId: string,
): Promise<void> {
  const loadRemainingGrants = async (): Promise<Grant[]> =>
    (await api.get("/users/{id}", { path: { id } })).roles.filter((grant) =>
      includesGrant(grants, grant),
    );
  for (const grant of grants) {
    // The end of a job also takes the role that a term as deputy has granted.
    if (!includesGrant(await loadRemainingGrants(), grant)) continue;
    const { role, buildingId } = grant;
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
  // After a handover, an event updates the roles asynchronously. Poll until the roles are gone, so that the view shows
  // the result.
  for (
    let polls = 0;
    polls < MAX_POLLS && (await loadRemainingGrants()).length > 0;
    polls++
  )
    await pause(POLL_INTERVAL_MS);
}

/** A select field for the successor. It offers the other managers of the given buildings, and the current user. */
function SuccessorField({
  buildingIds,
  leavingId,
}: {
  buildingIds: string[];
  leavingId: string;
}): VNode {
  const { me } = usePerson();
  const loadStaff = (id: string) =>
    loadAllPages("/buildings/{id}/staff", { path: { id } });
  const staffQuery = useQuery({
    queryKey: ["staff", buildingIds],
    queryFn: () => Promise.all(buildingIds.map(loadStaff)),
  });
  return (
    <WhenLoaded query={staffQuery}>
      {(staff) => {
        const managers = staff
          .flat()
          .filter((member) => member.roles.includes("manager"));
        const choices = new Map(
          managers.map((member) => [member.userId, member.displayName]),
        );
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
    </WhenLoaded>
  );
}
