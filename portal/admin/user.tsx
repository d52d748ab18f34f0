/** The administrator's view of one user account and its roles. Administrators can't change their own account here. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api, type User } from "../api/api.ts";
import { useAllPages, useApi } from "../api/hooks.ts";
import { formatDay } from "../language/format.ts";
import { texts } from "../language/texts.ts";
import { flatHref } from "../people/parts.tsx";
import { RemoveEverywhere, RevokeRole } from "../people/revoke-role.tsx";
import { t as people, roles } from "../people/words.ts";
import { inBuilding } from "../shell/address.ts";
import { usePerson } from "../shell/person.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { Select } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { EmptyState, WhenLoaded } from "../ui/loaded.tsx";
import { Card, FactList, Page, Row, Rows } from "../ui/page.tsx";
import { showToast } from "../ui/toast.tsx";

const t = texts("admin");
const ROLES = ["manager", "staff", "admin"] as const;

export default function UserView({ id }: { id: string }): VNode {
  const userQuery = useApi("/users/{id}", { path: { id } });
  const isOwnAccount = usePerson().me.id === id;
  const actions = userQuery.data && !isOwnAccount && (
    <>
      <GrantRole id={id} />
      <LogOutUser user={userQuery.data} />
      <ResetSecondFactor user={userQuery.data} />
      <RemoveEverywhere user={userQuery.data} />
    </>
  );
  return (
    <Page
      title={userQuery.data?.displayName ?? t.users}
      back="/app/admin/users"
      actions={actions}
    >
      <WhenLoaded query={userQuery}>
        {(user) => (
          <>
            <Card>
              <FactList
                facts={[
                  [people.email, user.email],
                  [t.emailVerified, user.emailVerified ? people.yes : people.no],
                  [people.phone, user.phone],
                  [t.registered, formatDay(user.createdAt)],
                ]}
              />
            </Card>
            <h2 class="h5 mt-4">{t.roles}</h2>
            <Roles user={user} />
            {isOwnAccount && <p class="text-body-secondary">{t.ownRoles}</p>}
          </>
        )}
      </WhenLoaded>
    </Page>
  );
}

function Roles({ user }: { user: User }): VNode {
  const { buildings } = usePerson();
  const removedBuildings = useAllPages("/buildings", { query: { retired: true } }).data;
  function findName(id: string): string {
    const { name = people.building, retiredAt } =
      [...buildings, ...(removedBuildings ?? [])].find(
        (building) => building.id === id,
      ) ?? {};
    return retiredAt ? t.removedName({ name }) : name;
  }
  const grants = user.roles.filter(({ role }) => role !== "resident");
  if (grants.length + user.memberships.length === 0)
    return <EmptyState>{t.noRoles}</EmptyState>;
  return (
    <Rows>
      {grants.map((grant) => (
        <Row
          key={grant.role + grant.buildingId}
          title={roles[grant.role]}
          aside={<RevokeRole userId={user.id} name={user.displayName} grant={grant} />}
        >
          {grant.buildingId && (
            <a href={inBuilding(grant.buildingId, "/app/people/staff")}>
              {findName(grant.buildingId)}
            </a>
          )}
        </Row>
      ))}
      {user.memberships.map(({ buildingId, unitId }) => (
        <Row key={unitId} title={roles.resident} href={flatHref(buildingId, unitId)}>
          {findName(buildingId)}
        </Row>
      ))}
    </Rows>
  );
}

function GrantRole({ id }: { id: string }): VNode {
  const grant = ({ text, optional }: FormValues): Promise<unknown> =>
    api.post("/users/{id}/roles", {
      path: { id },
      body: {
        role: text("role") as (typeof ROLES)[number],
        buildingId: optional("building"),
      },
    });
  return (
    <DialogButton title={t.grant} openerKind="primary" onSubmit={grant}>
      <RoleFields />
    </DialogButton>
  );
}

function RoleFields(): VNode {
  const { building, buildings } = usePerson();
  const [role, setRole] = useState("manager");
  return (
    <>
      <Select
        name="role"
        label={people.relation}
        help={role === "admin" ? t.adminHelp : t.grantHelp}
        choices={ROLES.map((roleName) => [roleName, roles[roleName] ?? roleName])}
        onChange={setRole}
      />
      {role !== "admin" && (
        <Select
          name="building"
          label={people.building}
          initial={building?.id}
          choices={buildings.map(({ id, name }) => [id, name])}
        />
      )}
    </>
  );
}

const LogOutUser = ({ user: { id, displayName: name } }: { user: User }): VNode => (
  <DialogButton
    title={t.logOut}
    kind="danger"
    onSubmit={() => api.post("/users/{id}/logout-all", { path: { id } })}
    onDone={() => showToast(t.loggedOut({ name }))}
  >
    <p>{t.logOutHelp({ name })}</p>
  </DialogButton>
);

const ResetSecondFactor = ({
  user: { id, displayName: name },
}: {
  user: User;
}): VNode => (
  <DialogButton
    title={t.reset}
    kind="danger"
    onSubmit={() => api.post("/users/{id}/second-factor/reset", { path: { id } })}
    onDone={() => showToast(t.wasReset)}
  >
    <p>{t.resetHelp({ name })}</p>
  </DialogButton>
);
