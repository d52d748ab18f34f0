import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api, type ModerationCaseInQueue as Case } from "../api/api.ts";
import { useList } from "../api/hooks.ts";
import { formatTimeAgo } from "../language/format.ts";
import { texts } from "../language/texts.ts";
import { Gallery, type GalleryFile } from "../photos/gallery.tsx";
import { AllowButton } from "../posts/content.tsx";
import { useFiles } from "../posts/files.ts";
import { reasons } from "../posts/words.ts";
import { useBuilding } from "../shell/person.ts";
import { ActionButton } from "../ui/button.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { TextArea } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { PagedList } from "../ui/loaded.tsx";
import { Badge, Card, Page, Tabs } from "../ui/page.tsx";
import { common } from "../ui/words.ts";
import { SilenceButton, SilencedMembers } from "./silences.tsx";
import { explain, t } from "./words.ts";

const detectedReasons = texts("moderation/found");

export default function Cases(): VNode {
  const status = useLocation().query.all ? undefined : "pending";
  const cases = useList("/moderation/cases", {
    query: { buildingId: useBuilding().id, status },
  });
  const getFiles = useFiles(cases.data?.map(({ content }) => content));
  return (
    <Page title={t.moderation}>
      <Tabs
        label={t.moderation}
        tabs={[
          ["/app/moderation", t.pending],
          ["/app/moderation?all=1", common.all],
        ]}
      />
      <PagedList query={cases} empty={t.none}>
        {(items) =>
          items.map((item) => (
            <CaseCard key={item.id} item={item} files={getFiles(item.content)} />
          ))
        }
      </PagedList>
      <SilencedMembers />
    </Page>
  );
}

function CaseCard({ item, files }: { item: Case; files: GalleryFile[] }): VNode {
  const { content, contentType, status } = item;
  const reasonLabels: Readonly<Record<string, string>> = {
    ...reasons,
    ...detectedReasons,
  };
  return (
    <Card>
      <h2 class="h6">
        {t[contentType]} · {content.authorName}
      </h2>
      <div class="d-flex flex-wrap align-items-center gap-2 small text-body-secondary mb-2">
        {t[item.source]} · {formatTimeAgo(item.createdAt)}
        {[...new Set(item.reasons)].map((reason) => (
          <Badge key={reason} tone="warning">
            {reasonLabels[reason] ?? reason}
          </Badge>
        ))}
        {status === "pending" ? (
          content.status !== "visible" && (
            <Badge>{content.status === "hidden" ? t.isHidden : t.isDeleted}</Badge>
          )
        ) : (
          <Badge tone="info">{t[status]}</Badge>
        )}
      </div>
      {(content.body || files.length > 0) && (
        <blockquote class="border-start border-3 ps-3">
          {content.title && (
            <a class="fw-semibold" href={`/app/posts/${item.contentId}`}>
              {content.title}
            </a>
          )}
          <div class="prose">{content.body}</div>
          <Gallery files={files} />
        </blockquote>
      )}
      {item.reporterNotes?.map(({ note }) => (
        <p key={note} class="prose bg-body-tertiary rounded p-2">
          <span class="d-block small text-body-secondary">{t.reporterNote}</span>
          {note}
        </p>
      ))}
      {item.noteForAuthor && (
        <p class="prose small">
          {t.noteForAuthor}: {item.noteForAuthor}
        </p>
      )}
      {item.note && (
        <p class="prose small">
          {t.note}: {item.note}
        </p>
      )}
      <div class="d-flex flex-wrap gap-2">
        {status === "pending" && <DecisionButtons item={item} />}
        {status === "rejected" && content.status === "hidden" && (
          <AllowButton caseId={item.id} />
        )}
        {content.authorId && status !== "approved" && (
          <SilenceButton userId={content.authorId} name={content.authorName} />
        )}
      </div>
    </Card>
  );
}

function DecisionButtons({ item: { id, version } }: { item: Case }): VNode {
  // Send the case's version, so that the decision is rejected if the author has changed the text since the manager read
  // it.
  const decide = (
    decision: "approved" | "rejected" | "removed",
    values?: FormValues,
  ): Promise<unknown> =>
    api.post("/moderation/cases/{id}/decision", {
      path: { id },
      body: {
        decision,
        note: values?.optional("note"),
        noteForAuthor: values?.optional("noteForAuthor"),
      },
      version,
    });
  const renderDecisionDialog = (
    decision: "rejected" | "removed",
    title: string,
    help: string,
  ): VNode => (
    <DialogButton
      title={title}
      kind="danger"
      draft={`case/${id}`}
      explain={explain}
      onSubmit={(values) => decide(decision, values)}
    >
      <p>{help}</p>
      <TextArea
        name="noteForAuthor"
        label={t.noteForAuthor}
        rows={2}
        maxLength={1_000}
        optional
      />
      <TextArea name="note" label={t.note} rows={2} maxLength={1_000} optional />
    </DialogButton>
  );
  return (
    <>
      <ActionButton kind="primary" explain={explain} onClick={() => decide("approved")}>
        {t.approve}
      </ActionButton>
      {renderDecisionDialog("rejected", t.reject, t.rejectHelp)}
      {renderDecisionDialog("removed", common.remove, t.removeHelp)}
    </>
  );
}
