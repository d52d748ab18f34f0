import { lazy, requirePackage } from "../../mixins/kit/lazy.ts";

const builder = lazy(() => requirePackage<typeof import("xmlbuilder2")>("xmlbuilder2"));

/** An indented XML document. @param root in the object notation of xmlbuilder2 */
export const xmlOf = (root: Record<string, unknown>): string =>
  builder()
    .create({ version: "1.0", encoding: "UTF-8" }, root)
    .end({ prettyPrint: true });
