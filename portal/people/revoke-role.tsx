/** For administrators. A building always names one manager, who leaves only by handing it over. */
import type { VNode } from "preact";
import { api, type User } from "../api/api.ts";
import { useAll } from "../api/hooks.ts";
import { pause } from "../api/pause.ts";
import { usePerson } from "../shell/person.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { Select } from "../ui/fields.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { roles, t } from "./words.ts";

interface Props {
  userId: string;
  name: string;
  grant: User["roles"][number];
}

const PAUSE_MS = 250;
const TRIES = 40;

export function RevokeRole({
  userId,
  name,
  grant: { role, buildingId },
}: Props): VNode | null {
  const { me, buildings } = usePerson();
  const named =
    role === "manager" &&
    buildings.find(({ id, managerId }) => id === buildingId && managerId === userId);
  if (!named && userId === me.id) return null;
  const revoke = (): Promise<unknown> =>
    api.delete("/users/{id}/roles/{role}", {
      path: { id: userId, role },
      query: { buildingId: buildingId ?? undefined },
    });
  return (
    <DialogButton
      class="btn-sm"
      title={t.dismiss}
      kind="danger"
      onSubmit={({ text }) =>
        named ? handOver(named.id, userId, text("successor")) : revoke()
      }
    >
      <p>{t.revokeHelp({ name, role: roles[role] ?? role })}</p>
      {named && <Successor id={named.id} leavingId={userId} />}
    </DialogButton>
  );
}

/** The roles follow by an event. This waits for them, so that the view shows the result. */
async function handOver(id: string, leavingId: string, managerId: string): Promise<void> {
  await api.patch("/buildings/{id}", { path: { id }, body: { managerId } });
  for (let tries = 0; tries < TRIES; tries++) {
    const user = await api.get("/users/{id}", { path: { id: leavingId } });
    if (!user.roles.some((one) => one.role === "manager" && one.buildingId === id))
      return;
    await pause(PAUSE_MS);
  }
}

function Successor({ id, leavingId }: { id: string; leavingId: string }): VNode {
  const { me } = usePerson();
  return (
    <Loaded from={useAll("/buildings/{id}/staff", { path: { id } })}>
      {(staff) => {
        const managers = staff.filter((one) => one.roles.includes("manager"));
        const choices = new Map(managers.map((one) => [one.userId, one.displayName]));
        choices.set(me.id, me.displayName).delete(leavingId);
        return (
          <Select
            name="successor"
            label={t.successor}
            help={t.successorHelp}
            choices={[...choices]}
          />
        );
      }}
    </Loaded>
  );
}
