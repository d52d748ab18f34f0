import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api } from "../api/api.ts";
import { ReportOffer } from "../danger/offer.tsx";
import { PhotoDescriptions } from "../photos/descriptions.tsx";
import { PhotoPicker, usePhotos } from "../photos/picker.tsx";
import { useBuilding } from "../shell/person.ts";
import { Form, type FormValues } from "../ui/form.tsx";
import { Card, Page } from "../ui/page.tsx";
import { editing } from "../ui/words.ts";
import { PostBody, PostTitle, readPostText } from "./fields.tsx";
import { uploadPhotos } from "./files.ts";
import { explain, t } from "./words.ts";

export default function NewPost(): VNode {
  const { id: buildingId, name } = useBuilding();
  const { route } = useLocation();
  const draft = `post/${buildingId}`;
  const photos = usePhotos(draft);
  async function publish(values: FormValues): Promise<void> {
    const content = {
      ...readPostText(values),
      fileIds: await uploadPhotos(photos, values),
    };
    const { id } = await api.post("/posts", {
      body: { buildingId, ...content },
      amend: {
        async send({ id }) {
          // The post is read again, because an earlier attempt to save the edit may have changed its files.
          const { files } = await api.get("/posts/{id}", { path: { id } });
          for (const file of files)
            if (!content.fileIds?.includes(file.id))
              await api.delete("/files/{id}", { path: { id: file.id } });
          // An edit adds its files to those that the post has.
          const added = content.fileIds?.filter(
            (fileId) => !files.some((file) => file.id === fileId),
          );
          const body = { ...content, fileIds: added?.length ? added : undefined };
          return api.patch("/posts/{id}", { path: { id }, body });
        },
      },
    });
    route(`/app/posts/${id}`, true);
  }
  return (
    <Page title={t.write} back="/app/posts">
      <Card>
        <Form
          draft={draft}
          submit={t.publish}
          addLabel={editing.saveEdit}
          onSubmit={publish}
          explain={explain}
        >
          <ReportOffer buildingId={buildingId} title={<PostTitle />}>
            <PostBody help={t.readers({ building: name })} />
          </ReportOffer>
          <PhotoPicker photos={photos} />
          <PhotoDescriptions photos={photos} />
        </Form>
      </Card>
    </Page>
  );
}
