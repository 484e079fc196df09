export const from = "jar";
