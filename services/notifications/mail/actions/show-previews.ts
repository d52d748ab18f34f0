import { implement } from "#shared/domain/implement";
import { renderPreviewHtml } from "../../templates/preview-html.ts";

export const showPreviews = implement(
  "notifications.showPreviews",
  async ({ params: { locale } }) => ({
    html: renderPreviewHtml(locale),
  }),
);
