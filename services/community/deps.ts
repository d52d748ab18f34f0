/** The dependencies that the community service passes to its actions and handlers. */
export interface CommunityDeps {
  /** Whether the limits on writing posts, comments and messages apply. `RATE_LIMIT_PER_MINUTE=0` turns them off. */
  hasWritingLimits: boolean;
}

declare module "#shared/contract" {
  interface ServiceDeps {
    community: CommunityDeps;
  }
}
