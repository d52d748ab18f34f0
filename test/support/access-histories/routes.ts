/** The routes that grant or end access, and a history that takes each of them. */
import { contracts } from "../../../services/contracts.ts";

/** The writing routes of `iam`, `residency` and providers that need no step. A new route needs a step, or an entry here. */
const WITHOUT_STEP = [
  // They concern a login, and not a place in a building.
  / \/(auth\/(?!accept-invitation)|users\/me\/|avatar-links|ops\/)/,
  /^PATCH \/users\/me$|\/users\/\{id\}\/(logout-all|email|second-factor\/reset)$/,
  // They change no person.
  /documents|sale-questions|time-zone| \/units\/\{id\}$/,
];

/** Returns the routes that grant or end access, and that none of the requests, such as `POST /deputies`, has called. */
export const listUnplayedRoutes = (requests: string[]): string[] =>
  contracts
    .flatMap(({ service, actions }) =>
      Object.values(actions).flatMap(({ rest }) =>
        rest &&
        (["iam", "residency"].includes(service) || rest.path.startsWith("/providers"))
          ? `${rest.method} ${rest.path}`
          : [],
      ),
    )
    .filter(
      (route) =>
        !route.startsWith("GET") && !WITHOUT_STEP.some((pattern) => pattern.test(route)),
    )
    .filter((route) => {
      const pattern = new RegExp(`^${route.replaceAll(/\{\w+\}/g, "[^/]+")}(\\?|$)`);
      return !requests.some((request) => pattern.test(request));
    });

export const EVERY_ROUTE = [
  "uwe's claim is rejected",
  "uwe is uploaded",
  "uwe is listed twice, and merged",
  "max invites uwe",
  "everybody is invited",
  "uwe accepts the invitation",
  "uwe books the room",
  "uwe moves to E",
  "a code is revoked",
  "bea is invited to the staff by mistake",
  "paula's name is corrected",
  "tom joins",
  "bea's claim is confirmed by mistake, and revoked",
  "tom asks for pat",
  "max rejects pat",
  "tom asks for pat",
  "max confirms pat",
  "tom becomes a caretaker",
  "tom books the room",
  "tom is removed from the staff",
  "tom is a deputy from now",
  "tom's term is extended",
  "tom's term is ended",
  "tom is a deputy from now",
  "cat books the room",
  "cat is a deputy from tomorrow",
  "cat loses the role",
  "tom's access is taken away",
  "everybody is invited",
  "paula moves out",
  "paula's entry is deleted",
  "the file is imported again",
  "mia becomes the main manager, and is replaced",
  "uwe's flat is removed, and restored after a break",
  "uwe is added again",
  "uwe moves out",
  "uwe's last day is corrected",
  "mia is made a manager, prints a code sheet, and deletes her account",
  "cat is made a manager, prints a code sheet, and is deleted by the administrator",
  "bea applies as a provider, and is rejected",
  "bea applies again, and is verified",
  "bea is suspended",
  "bea's suspension is lifted",
  "bea is dismissed",
  "bea is admitted",
  "the building is removed",
  "the building is restored, and the file is imported",
];
