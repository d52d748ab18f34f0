/** Managers announce in one or several buildings. Caretakers can only raise an emergency. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { type Answer, api, type Input } from "../api/api.ts";
import { PhotoPicker, usePhotos } from "../photos/picker.tsx";
import { manages, useBuilding, usePerson, worksIn } from "../shell/person.ts";
import { Check, Field } from "../ui/fields.tsx";
import { Form, type Values } from "../ui/form.tsx";
import { Card, Page } from "../ui/page.tsx";
import { InputError } from "../ui/problem.tsx";
import { ExpectedReach, FlatPicker } from "./audience.tsx";
import { PostFields, textOf } from "./fields.tsx";
import { upload } from "./files.ts";
import { explain, t } from "./words.ts";

async function pinAll(posts: readonly { id: string }[]): Promise<void> {
  for (const { id } of posts)
    await api.put("/posts/{id}/pin", { path: { id }, body: {} });
}

interface Audience {
  buildingIds: string[];
  /** undefined: all flats. */
  unitIds: string[] | undefined;
  isEmergency: boolean;
}

/** An emergency is for everybody, and flats can be chosen in the current building only. */
function readAudience(all: Values["all"], hereId: string, hasChoice: boolean): Audience {
  const isEmergency = all("emergency").length > 0;
  const isForSome = all("some").length > 0 && !isEmergency;
  return {
    buildingIds: hasChoice && !isForSome ? all("building") : [hereId],
    unitIds: isForSome ? all("flat") : undefined,
    isEmergency,
  };
}

async function publish(
  { buildingIds, unitIds }: Audience,
  content: Input<"post", "/announcements">["body"],
): Promise<Answer<"post", "/announcements">> {
  if (!unitIds) return api.post("/announcements", { body: { ...content, buildingIds } });
  const post = await api.post("/posts", {
    body: { ...content, buildingId: buildingIds[0], audience: { type: "unit", unitIds } },
  });
  return { posts: [post], refused: [] };
}

export default function Announce(): VNode {
  const here = useBuilding();
  const { me, buildings, isManager } = usePerson();
  const { route } = useLocation();
  const draft = `announcement/${here.id}`;
  const photos = usePhotos(draft);
  const [partial, setPartial] = useState<Answer<"post", "/announcements">>();
  const own = buildings.filter(({ id }) => (isManager ? manages : worksIn)(me, id));
  const [shown, setShown] = useState(() => readAudience(() => [], here.id, false));

  function follow({ target }: Event): void {
    const { form, type } = target as HTMLInputElement;
    if (!form || type !== "checkbox") return;
    const data = new FormData(form);
    setShown(
      readAudience((name) => data.getAll(name).map(String), here.id, own.length > 1),
    );
  }

  async function announce(values: Values): Promise<void> {
    const audience = readAudience(values.all, here.id, own.length > 1);
    if (audience.buildingIds.length === 0) throw new InputError(t.noBuilding);
    if (audience.unitIds?.length === 0) throw new InputError(t.noFlat);
    const lastDay = values.optional("lastDay");
    const made = await publish(audience, {
      ...textOf(values),
      kind: isManager && !audience.isEmergency ? "announcement" : "emergency",
      expiresAt: lastDay && new Date(`${lastDay}T23:59`).toISOString(),
      fileIds: await upload(photos),
    });
    if (values.has("pin")) await pinAll(made.posts);
    if (made.refused.length > 0) setPartial(made);
    else route(`/app/posts/${made.posts[0]?.id}`, true);
  }

  if (partial) {
    const missed = own.filter(({ id }) => partial.refused.some((one) => one.id === id));
    return (
      <Page title={t.announce} back="/app/posts">
        <p class="alert alert-warning" role="alert">
          {t.notReached({ names: missed.map(({ name }) => name).join(", ") })}
        </p>
        <a class="btn btn-primary" href={`/app/posts/${partial.posts[0]?.id}`}>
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
          <PhotoPicker of={photos} />
          <div onInputCapture={follow}>
            {isManager && (
              <div class="mb-3" hidden={shown.isEmergency}>
                <Check name="some" label={t.someFlats} />
                <div hidden={!shown.unitIds}>
                  <FlatPicker id={here.id} />
                </div>
              </div>
            )}
            {own.length > 1 && (
              <fieldset class="mb-3" hidden={!!shown.unitIds}>
                <legend class="form-label fs-6">{t.buildings}</legend>
                {own.map(({ id, name }) => (
                  <Check
                    key={id}
                    name="building"
                    value={id}
                    label={name}
                    initial={id === here.id}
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
                <Check name="pin" label={t.pinIt} />
                <Check name="emergency" label={t.isEmergency} />
              </div>
            )}
          </div>
          {isManager &&
            own
              .filter(({ id }) => shown.buildingIds.includes(id))
              .map((one) => <ExpectedReach key={one.id} building={one} {...shown} />)}
        </Form>
      </Card>
    </Page>
  );
}
