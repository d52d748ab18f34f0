import type { VNode } from "preact";
import { api, type Building } from "../api/api.ts";
import { useAllPages } from "../api/hooks.ts";
import { type Column, DataTable } from "../data-table/data-table.tsx";
import { texts } from "../language/texts.ts";
import { t as people } from "../people/words.ts";
import { inBuilding } from "../shell/address.ts";
import { isAdmin, usePerson } from "../shell/person.ts";
import { ActionButton } from "../ui/button.tsx";
import { EmptyState } from "../ui/loaded.tsx";
import { Heading, Page, Row, Rows } from "../ui/page.tsx";

const t = texts("admin");

export default function Buildings(): VNode {
  const { me, buildings } = usePerson();
  const columns: Column<Building>[] = [
    {
      id: "name",
      header: people.buildingName,
      value: ({ name }) => name,
      cell: ({ id, name }) => <a href={inBuilding(id, "/app/buildings")}>{name}</a>,
    },
    { id: "address", header: people.address, value: ({ address }) => address },
    {
      id: "contact",
      header: people.contact,
      value: ({ contact }) => contact,
      wideOnly: true,
    },
    {
      id: "zone",
      header: people.timeZone,
      value: ({ timeZone }) => timeZone,
      wideOnly: true,
    },
  ];
  const addButton = isAdmin(me) && (
    <a class="btn btn-primary" href="/app/admin/buildings/new">
      {t.addBuilding}
    </a>
  );
  return (
    <Page title={t.buildings} actions={addButton} wide>
      {buildings.length === 0 ? (
        <EmptyState>{t.noBuildings}</EmptyState>
      ) : (
        <DataTable
          label={t.buildings}
          rows={buildings}
          rowId={({ id }) => id}
          columns={columns}
          initialSort="name"
        />
      )}
      <RemovedBuildings />
    </Page>
  );
}

function RemovedBuildings(): VNode | null {
  const { me } = usePerson();
  const removedBuildings = useAllPages("/buildings", { query: { retired: true } }).data;
  if (!removedBuildings?.length) return null;
  const restore = (id: string): Promise<unknown> =>
    api.post("/buildings/{id}/restore", { path: { id } });
  return (
    <>
      <Heading text={people.removed} />
      <Rows>
        {removedBuildings.map(({ id, name, address }) => (
          <Row
            key={id}
            title={name}
            aside={
              isAdmin(me) && (
                <ActionButton class="btn-sm" onClick={() => restore(id)}>
                  {people.restore}
                </ActionButton>
              )
            }
          >
            {address} · <a href={`/app/tickets?removed=${id}`}>{t.ticketsOfRemoved}</a>
          </Row>
        ))}
      </Rows>
    </>
  );
}
