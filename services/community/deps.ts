/** Dependencies of the service's parts. */
export interface CommunityDeps {
  /** Whether writing is limited. Disabled together with the request limits. */
  isLimited: boolean;
}

declare module "#shared/contract" {
  interface ServiceDeps {
    community: CommunityDeps;
  }
}
