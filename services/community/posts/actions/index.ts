export * from "./create-comment.ts";
export * from "./create-post.ts";
export * from "./get-post.ts";
export * from "./list-comments.ts";
export * from "./list-posts.ts";
export * from "./thread.ts";
export * from "./update-comment.ts";
export * from "./update-post.ts";
