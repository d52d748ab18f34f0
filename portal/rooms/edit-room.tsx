/** The page on which a manager adds or edits a room. */

import { DoorOpen } from "lucide-preact";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api, type Resource } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { patchChanges } from "../api/patch-changes.ts";
import { toMinorUnits } from "../language/format.ts";
import { type PictureChange, PictureField } from "../photos/picture-field.tsx";
import { shrinkPhoto } from "../photos/shrink.ts";
import { useBuilding } from "../shell/person.ts";
import { installed } from "../shell/services.ts";
import { CheckField, Field, Select, TextArea } from "../ui/fields.tsx";
import { Form, type FormValues } from "../ui/form.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { CurrencyField, NumberField } from "../ui/number-field.tsx";
import { Card, Page } from "../ui/page.tsx";
import { common } from "../ui/words.ts";
import { readAnswer, useAffectedBookings } from "./affected.tsx";
import { HoursFields, readOpeningHours } from "./hours.tsx";
import { RefundFields, readRefundTiers } from "./refund-fields.tsx";
import { explain, priceUnits, t } from "./words.ts";

export default function EditRoom({ id }: { id?: string }): VNode {
  const billing = useApi(
    "/buildings/{id}/billing",
    { path: { id: useBuilding().id } },
    { enabled: installed.billing && !id },
  );
  const roomQuery = useApi(
    "/resources/{id}",
    { path: { id: id ?? "" } },
    { enabled: Boolean(id) },
  );
  return (
    <Page
      title={id ? (roomQuery.data?.name ?? t.rooms) : t.addRoom}
      back={`/app/rooms/${id ?? ""}`}
    >
      {id ? (
        <WhenLoaded query={roomQuery}>
          {(room) => <RoomForm room={room} currency={room.currency} />}
        </WhenLoaded>
      ) : installed.billing ? (
        <WhenLoaded query={billing}>
          {({ currency }) => <RoomForm currency={currency ?? "EUR"} />}
        </WhenLoaded>
      ) : (
        <RoomForm currency="EUR" />
      )}
    </Page>
  );
}

function RoomForm({ room, currency }: { room?: Resource; currency: string }): VNode {
  const { route } = useLocation();
  const building = useBuilding();
  const { ask, question } = useAffectedBookings(room);
  const [picture, setPicture] = useState<PictureChange>();
  // Remembers the saved room. If the picture's upload then fails, the next attempt updates this room instead of adding
  // another.
  const [savedRoom, setSavedRoom] = useState<Resource>();

  async function save(values: FormValues): Promise<void> {
    const { text, optional, has } = values;
    const rules = {
      name: text("name"),
      description: optional("description"),
      unit: text("unit") as Resource["unit"],
      price: installed.billing ? toMinorUnits(text("price"), currency) : 0,
      capacity: Number(text("capacity")),
      quotaPerWeek: Number(text("quota")) || null,
      needsApproval: has("needsApproval"),
      openingHours: readOpeningHours(values),
      ...(installed.billing && { cancellation: readRefundTiers(values) }),
    };
    const existingRoom = room ?? savedRoom;
    const saved = await (existingRoom
      ? patchChanges("/resources/{id}", {
          stored: existingRoom,
          path: { id: existingRoom.id },
          body: {
            ...rules,
            status: has("closed") ? "inactive" : "active",
            ...readAnswer(values),
          },
        }).then(() => ({ ...existingRoom, ...rules }) as Resource)
      : api.post("/buildings/{id}/resources", {
          path: { id: building.id },
          body: { ...rules, kind: "room", currency },
        })
    ).catch(ask);
    setSavedRoom(saved);
    const path = { id: saved.id };
    if (picture)
      await api.put("/resources/{id}/picture", {
        path,
        file: await shrinkPhoto(picture),
      });
    if (picture === null) await api.delete("/resources/{id}/picture", { path });
    route(`/app/rooms/${saved.id}`, true);
  }

  return (
    <Card>
      <Form
        draft={`room/${room?.id ?? building.id}`}
        submit={common.save}
        isEditing={Boolean(room)}
        onSubmit={save}
        explain={explain}
      >
        <Field name="name" label={t.name} initial={room?.name} maxLength={120} />
        <TextArea
          name="description"
          label={t.description}
          initial={room?.description}
          rows={2}
          maxLength={2_000}
          optional
        />
        <PictureField storedUrl={room?.pictureUrl} change={picture} onChange={setPicture}>
          <DoorOpen />
        </PictureField>
        <div class="row row-cols-1 row-cols-sm-2">
          {installed.billing && (
            <CurrencyField
              name="price"
              label={t.price}
              currency={currency}
              min={0}
              initial={room?.price ?? 0}
            />
          )}
          <Select
            name="unit"
            label={t.unit({ hasFees: installed.billing })}
            initial={room?.unit}
            choices={Object.entries(priceUnits)}
          />
          <NumberField
            name="capacity"
            label={t.capacity}
            min={1}
            initial={room?.capacity ?? 1}
          />
          <NumberField
            name="quota"
            label={t.quota}
            min={1}
            initial={room?.quotaPerWeek}
            optional
          />
        </div>
        <HoursFields initial={room?.openingHours} />
        {installed.billing && <RefundFields initial={room?.cancellation} />}
        <div class="mb-3">
          <CheckField
            name="needsApproval"
            label={t.needsApproval}
            initial={room?.needsApproval}
          />
          {room && (
            <CheckField
              name="closed"
              label={t.closedForNow}
              initial={room.status === "inactive"}
            />
          )}
        </div>
        {question}
      </Form>
    </Card>
  );
}
