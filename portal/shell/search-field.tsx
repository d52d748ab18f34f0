import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { withQuery } from "./address.ts";
import { t } from "./words.ts";

export function SearchField(): VNode {
  const { route } = useLocation();
  return (
    <form
      class="mb-3"
      onSubmit={(event) => {
        event.preventDefault();
        const q = String(new FormData(event.currentTarget).get("anything")).trim();
        event.currentTarget.reset();
        route(withQuery("/app/search", { q }));
      }}
    >
      <input
        class="form-control form-control-sm"
        name="anything"
        aria-label={t.find}
        placeholder={t.find}
        maxLength={200}
        enterKeyHint="search"
      />
    </form>
  );
}
