import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api, type Building } from "../api/api.ts";
import { useAllPages } from "../api/hooks.ts";
import { type Column, DataTable } from "../data-table/data-table.tsx";
import { texts } from "../language/texts.ts";
import { t as people } from "../people/words.ts";
import { inBuilding } from "../shell/address.ts";
import { isAdmin, usePerson } from "../shell/person.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { EmptyState } from "../ui/loaded.tsx";
import { Heading, Page, Row, Rows } from "../ui/page.tsx";

const t = texts("admin");

export default function Buildings(): VNode {
  const { me, buildings: allBuildings } = usePerson();
  const buildings = allBuildings.filter(({ retiredAt }) => !retiredAt);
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
  const { route } = useLocation();
  const removedBuildings = useAllPages("/buildings", { query: { retired: true } }).data;
  if (!removedBuildings?.length) return null;
  async function restore(id: string): Promise<void> {
    await api.post("/buildings/{id}/restore", { path: { id } });
    route(inBuilding(id, "/app/people/import"));
  }
  return (
    <>
      <Heading text={people.removed} />
      <Rows>
        {removedBuildings.map(({ id, name, address }) => (
          <Row
            key={id}
            title={<a href={inBuilding(id, "/app/buildings")}>{name}</a>}
            aside={
              isAdmin(me) && (
                <DialogButton
                  class="btn-sm"
                  title={people.restore}
                  onSubmit={() => restore(id)}
                >
                  <p>{people.restoreBuildingHelp}</p>
                </DialogButton>
              )
            }
          >
            {address} ·{" "}
            <a href={inBuilding(id, "/app/desk?status=all")}>{t.ticketsOfRemoved}</a>
          </Row>
        ))}
      </Rows>
    </>
  );
}
