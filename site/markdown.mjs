// Renders Markdown with GitHub's anchors, so that a link works both there and on the site.
import Slugger from 'github-slugger'
import highlighter from 'highlight.js'
import MarkdownIt from 'markdown-it'

// A table with a longer cell holds sentences, and a phone shows its rows as blocks.
const SHORT_CELL_CHARACTERS_MAX = 60
// How much more a word counts for the search in a heading than in the text.
const HEADING_WEIGHTS = { h1: 7, h2: 6, h3: 5 }
// A row that begins with the name of a setting or a metric defines that name.
const DEFINITION_WEIGHT = 4

export const markdown = new MarkdownIt({
  html: true,
  highlight: (code, language) => highlighter.getLanguage(language) ? highlighter.highlight(code, { language }).value : ''
})
const { rules } = markdown.renderer
const { escapeHtml } = markdown.utils
const renderCode = rules.fence

rules.fence = (tokens, i, ...rest) => tokens[i].info === 'mermaid'
  ? `<figure class="diagram" data-pagefind-ignore><pre>${escapeHtml(tokens[i].content)}</pre></figure>\n`
  : `<div class="code">${renderCode(tokens, i, ...rest)}</div>\n`
// The long name of a setting or a metric may break between its words.
rules.code_inline = (tokens, i) => `<code>${escapeHtml(tokens[i].content).replace(/(?<=\S{12}[._/])(?=\w)/g, '<wbr>')}</code>`
rules.table_open = (tokens, i) => `<div class="table${tokens[i].meta?.hasSentences ? ' sentences' : ''}"><table>\n`
rules.table_close = () => '</table></div>\n'
rules.heading_close = (tokens, i) => {
  const id = tokens[i - 2].attrGet('id')
  return `${id ? `<a class="anchor" href="#${id}" aria-label="Link to this section"></a>` : ''}</${tokens[i].tag}>\n`
}

export const plainText = tokens => tokens.map(each => each.type === 'softbreak' ? ' ' : each.content).join('')

function weigh (token, searchWeight, factor = 1) {
  if (searchWeight) token.attrSet('data-pagefind-weight', (searchWeight * factor).toFixed(1))
}

function markHeadings (tokens, searchWeight) {
  const slugger = new Slugger()
  return tokens.flatMap((token, i) => {
    if (token.type !== 'heading_open') return []
    const text = plainText(tokens[i + 1].children)
    const id = slugger.slug(text)
    // The article has the title's anchor, or the search would list a page again as its own first section.
    if (token.tag !== 'h1') token.attrSet('id', id)
    weigh(token, searchWeight, HEADING_WEIGHTS[token.tag])
    return { tag: token.tag, text, id }
  })
}

function markCells (tokens, searchWeight) {
  let table, columns, cells
  tokens.forEach((token, i) => {
    if (token.type === 'table_open') [table, columns, cells] = [token, [], 0]
    if (token.type === 'th_open') columns.push(plainText(tokens[i + 1].children))
    if (token.type !== 'td_open') return
    const column = cells++ % columns.length
    token.attrSet('data-column', columns[column])
    if (column === 0 && /^`\w+[._][\w.]+`$/.test(tokens[i + 1].content)) weigh(token, searchWeight, DEFINITION_WEIGHT)
    if (plainText(tokens[i + 1].children).length > SHORT_CELL_CHARACTERS_MAX) table.meta = { hasSentences: true }
  })
}

/** @param urlOf returns the site's URL for the target of a link or an image */
export function renderMarkdown (text, searchWeight, urlOf) {
  const tokens = markdown.parse(text, {})
  for (const token of tokens.flatMap(each => each.children ?? [])) {
    if (token.type === 'link_open') token.attrSet('href', urlOf(token.attrGet('href')))
    if (token.type === 'image') token.attrSet('src', urlOf(token.attrGet('src')))
  }
  markCells(tokens, searchWeight)
  const [title, ...headings] = markHeadings(tokens, searchWeight)
  return {
    title: title.text,
    anchor: title.id,
    headings,
    hasDiagram: tokens.some(each => each.info === 'mermaid'),
    html: markdown.renderer.render(tokens, markdown.options, {})
  }
}
