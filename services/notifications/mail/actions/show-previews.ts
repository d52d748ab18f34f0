import { implement } from "#shared/domain/implement";
import { previewHtml } from "../../templates/preview-html.ts";

export const showPreviews = implement(
  "notifications.showPreviews",
  async ({ params: { locale } }) => ({
    html: previewHtml(locale),
  }),
);
