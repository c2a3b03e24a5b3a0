package com.example.shop;

import com.example.shop.ShopProcess.Outcome;
import tools.jackson.databind.JsonNode;

/** Pods as their customers see them. Each request is repeated until it has an outcome. */
interface Shop {

    JsonNode get(String path);

    Outcome post(String path, String key, String json);
}
