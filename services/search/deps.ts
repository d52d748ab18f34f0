import type { Languages } from "./repository.ts";

declare module "#shared/contract" {
  interface ServiceDeps {
    search: { languages: Languages };
  }
}
