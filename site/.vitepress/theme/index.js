import theme from "vitepress/theme";
import "./style.css"; // after the theme, whose values it replaces

export default theme;
