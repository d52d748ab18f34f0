/** One account with its roles. Nobody changes their own. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api, type User } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { day } from "../language/format.ts";
import { texts } from "../language/texts.ts";
import { flatHref } from "../people/parts.tsx";
import { RemoveEverywhere, RevokeRole } from "../people/revoke-role.tsx";
import { t as people, roles } from "../people/words.ts";
import { inBuilding } from "../shell/address.ts";
import { usePerson } from "../shell/person.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { Select } from "../ui/fields.tsx";
import type { Values } from "../ui/form.tsx";
import { Empty, Loaded } from "../ui/loaded.tsx";
import { Card, Facts, Page, Row, Rows } from "../ui/page.tsx";
import { tell } from "../ui/toast.tsx";

const t = texts("admin");
const ROLES = ["manager", "staff", "admin"] as const;

export default function OneUser({ id }: { id: string }): VNode {
  const found = useApi("/users/{id}", { path: { id } });
  const isOwn = usePerson().me.id === id;
  const actions = found.data && !isOwn && (
    <>
      <GrantRole id={id} />
      <ResetSecondFactor of={found.data} />
      <RemoveEverywhere of={found.data} />
    </>
  );
  return (
    <Page
      title={found.data?.displayName ?? t.users}
      back="/app/admin/users"
      actions={actions}
    >
      <Loaded from={found}>
        {(user) => (
          <>
            <Card>
              <Facts
                of={[
                  [people.email, user.email],
                  [t.emailVerified, user.emailVerified ? people.yes : people.no],
                  [people.phone, user.phone],
                  [t.registered, day(user.createdAt)],
                ]}
              />
            </Card>
            <h2 class="h5 mt-4">{t.roles}</h2>
            <Roles of={user} />
            {isOwn && <p class="text-body-secondary">{t.ownRoles}</p>}
          </>
        )}
      </Loaded>
    </Page>
  );
}

function Roles({ of: user }: { of: User }): VNode {
  const { buildings } = usePerson();
  const findName = (id: string): string =>
    buildings.find((one) => one.id === id)?.name ?? people.building;
  const grants = user.roles.filter(({ role }) => role !== "resident");
  if (grants.length + user.memberships.length === 0) return <Empty>{t.noRoles}</Empty>;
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
  const grant = ({ text, optional }: Values): Promise<unknown> =>
    api.post("/users/{id}/roles", {
      path: { id },
      body: {
        role: text("role") as (typeof ROLES)[number],
        buildingId: optional("building"),
      },
    });
  return (
    <DialogButton title={t.grant} opener="primary" onSubmit={grant}>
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
        choices={ROLES.map((one) => [one, roles[one] ?? one])}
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

const ResetSecondFactor = ({ of: { id, displayName: name } }: { of: User }): VNode => (
  <DialogButton
    title={t.reset}
    kind="danger"
    onSubmit={() => api.post("/users/{id}/second-factor/reset", { path: { id } })}
    onDone={() => tell(t.wasReset)}
  >
    <p>{t.resetHelp({ name })}</p>
  </DialogButton>
);
