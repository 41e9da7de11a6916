/// <reference types="vitepress/client" />
import DefaultTheme from "vitepress/theme";
import "./wide.css";

export default DefaultTheme;
