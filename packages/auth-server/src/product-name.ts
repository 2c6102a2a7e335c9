export const PRODUCT_NAME = "Quorumbook";
