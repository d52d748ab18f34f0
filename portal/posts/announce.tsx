/**
 * The form for announcements. Managers can publish in one or several buildings. Caretakers can publish only emergency
 * announcements.
 */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api, type Input, type ResponseBody } from "../api/api.ts";
import { PhotoDescriptions } from "../photos/descriptions.tsx";
import { PhotoPicker, usePhotos } from "../photos/picker.tsx";
import { manages, useBuilding, usePerson, worksIn } from "../shell/person.ts";
import { CheckField, Field } from "../ui/fields.tsx";
import { Form, type FormValues } from "../ui/form.tsx";
import { Card, Page } from "../ui/page.tsx";
import { InputError } from "../ui/problem.tsx";
import { ExpectedReach, FlatPicker } from "./audience.tsx";
import { PostFields, readPostText } from "./fields.tsx";
import { uploadPhotos } from "./files.ts";
import { explain, t } from "./words.ts";

async function pinAll(posts: readonly { id: string }[]): Promise<void> {
  for (const { id } of posts)
    await api.put("/posts/{id}/pin", { path: { id }, body: {} });
}

interface Audience {
  buildingIds: string[];
  /** The flats to address, or undefined for all flats. */
  unitIds: string[] | undefined;
  isEmergency: boolean;
}

/**
 * Reads the chosen audience from the form. An emergency always addresses all flats. If single flats are chosen, only
 * the current building is addressed.
 */
function readAudience(
  getAll: FormValues["getAll"],
  currentBuildingId: string,
  canChooseBuildings: boolean,
): Audience {
  const isEmergency = getAll("emergency").length > 0;
  const isForSelectedFlats = getAll("some").length > 0 && !isEmergency;
  return {
    buildingIds:
      canChooseBuildings && !isForSelectedFlats
        ? getAll("building")
        : [currentBuildingId],
    unitIds: isForSelectedFlats ? getAll("flat") : undefined,
    isEmergency,
  };
}

async function publish(
  { buildingIds, unitIds }: Audience,
  includesStaff: boolean,
  content: Input<"post", "/announcements">["body"],
): Promise<ResponseBody<"post", "/announcements">> {
  if (!unitIds) return api.post("/announcements", { body: { ...content, buildingIds } });
  const post = await api.post("/posts", {
    body: {
      ...content,
      buildingId: buildingIds[0],
      audience: { type: "unit", unitIds, ...(includesStaff && { roles: ["staff"] }) },
    },
  });
  return { posts: [post], refused: [] };
}

export default function Announce(): VNode {
  const currentBuilding = useBuilding();
  const { me, buildings, isManager } = usePerson();
  const { route } = useLocation();
  const draft = `announcement/${currentBuilding.id}`;
  const photos = usePhotos(draft);
  const [partialResult, setPartialResult] =
    useState<ResponseBody<"post", "/announcements">>();
  const ownBuildings = buildings.filter(({ id }) =>
    (isManager ? manages : worksIn)(me, id),
  );
  const [previewAudience, setPreviewAudience] = useState(() =>
    readAudience(() => [], currentBuilding.id, false),
  );

  function updatePreview({ target }: Event): void {
    const { form, type } = target as HTMLInputElement;
    if (!form || type !== "checkbox") return;
    const data = new FormData(form);
    setPreviewAudience(
      readAudience(
        (name) => data.getAll(name).map(String),
        currentBuilding.id,
        ownBuildings.length > 1,
      ),
    );
  }

  async function announce(values: FormValues): Promise<void> {
    const audience = readAudience(
      values.getAll,
      currentBuilding.id,
      ownBuildings.length > 1,
    );
    if (audience.buildingIds.length === 0) throw new InputError(t.noBuilding);
    if (audience.unitIds?.length === 0) throw new InputError(t.noFlat);
    const lastDay = values.optional("lastDay");
    const result = await publish(audience, values.has("caretakers"), {
      ...readPostText(values),
      kind: isManager && !audience.isEmergency ? "announcement" : "emergency",
      expiresAt: lastDay && new Date(`${lastDay}T23:59`).toISOString(),
      fileIds: await uploadPhotos(photos, values),
    });
    if (values.has("pin")) await pinAll(result.posts);
    if (result.refused.length > 0) setPartialResult(result);
    else route(`/app/posts/${result.posts[0]?.id}`, true);
  }

  if (partialResult) {
    const missedBuildings = ownBuildings.filter(({ id }) =>
      partialResult.refused.some((refusal) => refusal.id === id),
    );
    return (
      <Page title={t.announce} back="/app/posts">
        <p class="alert alert-warning" role="alert">
          {t.notReached({ names: missedBuildings.map(({ name }) => name).join(", ") })}
        </p>
        <a class="btn btn-primary" href={`/app/posts/${partialResult.posts[0]?.id}`}>
          {t.toPost}
        </a>
      </Page>
    );
  }
  return (
    <Page title={t.announce} back="/app/posts">
      <Card>
        <Form
          draft={draft}
          submit={t.publish}
          kind={isManager ? "primary" : "danger"}
          onSubmit={announce}
          explain={explain}
        >
          {!isManager && <p class="alert alert-warning">{t.isEmergency}</p>}
          <PostFields />
          <PhotoPicker photos={photos} />
          <PhotoDescriptions photos={photos} />
          <div onInputCapture={updatePreview}>
            {isManager && (
              <div class="mb-3" hidden={previewAudience.isEmergency}>
                <CheckField name="some" label={t.someFlats} />
                <div hidden={!previewAudience.unitIds}>
                  <FlatPicker
                    id={currentBuilding.id}
                    chosenIds={previewAudience.unitIds ?? []}
                  />
                </div>
              </div>
            )}
            {ownBuildings.length > 1 && (
              <fieldset class="mb-3" hidden={!!previewAudience.unitIds}>
                <legend class="form-label fs-6">{t.buildings}</legend>
                {ownBuildings.map(({ id, name }) => (
                  <CheckField
                    key={id}
                    name="building"
                    value={id}
                    label={name}
                    initial={id === currentBuilding.id}
                  />
                ))}
              </fieldset>
            )}
            <Field
              name="lastDay"
              label={t.lastDay}
              type="date"
              max="9999-12-31"
              optional
            />
            {isManager && (
              <div class="mb-3">
                <CheckField name="pin" label={t.pinIt} />
                <CheckField name="emergency" label={t.isEmergency} />
              </div>
            )}
          </div>
          {isManager &&
            ownBuildings
              .filter(({ id }) => previewAudience.buildingIds.includes(id))
              .map((building) => (
                <ExpectedReach
                  key={building.id}
                  building={building}
                  {...previewAudience}
                />
              ))}
        </Form>
      </Card>
    </Page>
  );
}
